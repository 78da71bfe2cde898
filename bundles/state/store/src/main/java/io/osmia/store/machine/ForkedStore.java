package io.osmia.store.machine;

import io.osmia.roles.Clock;
import io.osmia.store.Commit;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.StoreException.Reason;
import io.osmia.store.StoreLimits;
import io.osmia.store.Subscription;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.internal.Draft;
import io.osmia.store.internal.Publisher;
import io.osmia.store.internal.State;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A store that continues from a view of another store, for plans and simulations. Forking copies nothing, because both share
 * the immutable trees, and neither store sees the other's later writes. Commits at once, without a log entry and without a
 * digest. Not thread-safe.
 */
public final class ForkedStore implements Store {

    private final Clock clock;
    private final StoreLimits limits = StoreLimits.ofThisProcess();
    private final Publisher publisher = new Publisher();
    private OptionalLong term = OptionalLong.empty();

    /** An empty store. */
    public ForkedStore(Clock clock) {
        this(State.EMPTY, clock);
    }

    /**
     * @param origin a committed state: from {@link Store#view}, a {@link Commit} or a {@link Subscription}
     * @param clock gives the time stamps of written objects
     * @throws IllegalArgumentException for another view, such as a transaction
     */
    public ForkedStore(View origin, Clock clock) {
        if (!(origin instanceof State state)) {
            throw new IllegalArgumentException(
                    "only a committed state can be forked, not " + origin.getClass().getName());
        }
        this.clock = clock;
        publisher.replace(state);
    }

    /** From now on writes with another term are refused. Until the first call any term is accepted. */
    public void requireTerm(long required) {
        term = OptionalLong.of(required);
    }

    @Override
    public View view() {
        return publisher.committed();
    }

    @Override
    public Subscription subscribe(String name, int capacity) {
        return publisher.subscribe(name, capacity);
    }

    @Override
    public <R> R update(long whose, Function<Tx, R> body) {
        if (whose != term.orElse(whose)) {
            throw new StoreException(Reason.LOST_LEADERSHIP);
        }
        State before = publisher.committed();
        try (Draft draft = new Draft(before, clock.now(), limits, false)) {
            R result = body.apply(draft);
            if (draft.changeCount() > 0) {
                State after = draft.state();
                publisher.publish(new Commit(after.version(), draft.changes(), before, after), after);
            }
            return result;
        }
    }

    @Override
    public <R> CompletableFuture<R> submit(long whose, Function<Tx, R> body) {
        try {
            return CompletableFuture.completedFuture(update(whose, body));
        } catch (RuntimeException refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
    }

    @Override
    public List<@Nullable StoreException> batch(long whose, List<Consumer<Tx>> steps) {
        return Batches.run(steps, body -> submit(whose, body));
    }
}
