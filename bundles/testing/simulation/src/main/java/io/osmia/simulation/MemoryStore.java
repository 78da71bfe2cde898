package io.osmia.simulation;

import io.osmia.roles.Clock;
import io.osmia.store.Batches;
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
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The store without a log: commits at once, and spends nothing on encoding and digests that nobody reads. Not thread-safe. */
final class MemoryStore implements Store {

    private final Clock clock;
    private final StoreLimits limits = StoreLimits.ofThisProcess();
    private final Publisher publisher = new Publisher();
    private long term;

    MemoryStore(Clock clock) {
        this.clock = clock;
    }

    /** From now on another term is refused. */
    void requireTerm(long required) {
        term = required;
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
        if (whose != term) {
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
