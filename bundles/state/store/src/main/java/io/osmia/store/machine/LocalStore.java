package io.osmia.store.machine;

import io.osmia.roles.Clock;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.StoreException.Reason;
import io.osmia.store.StoreLimits;
import io.osmia.store.Subscription;
import io.osmia.store.Tx;
import io.osmia.store.View;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A store without replication, for tests of control loops, simulation and benchmarks: every transaction is committed at
 * once. Thread-safe; transactions run one at a time.
 */
public final class LocalStore implements Store, AutoCloseable {

    private final Clock clock;
    private final StoreMachine machine;
    private final Object writer = new Object();
    // guarded by writer
    private OptionalLong required = OptionalLong.empty();

    public LocalStore(Clock clock) {
        this(clock, StoreLimits.ofThisProcess());
    }

    public LocalStore(Clock clock, StoreLimits limits) {
        this.clock = clock;
        this.machine = new StoreMachine(limits);
    }

    /** From now on writes with another term are refused. Until the first call any term is accepted. */
    public void requireTerm(long term) {
        synchronized (writer) {
            required = OptionalLong.of(term);
        }
    }

    @Override
    public View view() {
        return machine.committed();
    }

    @Override
    public Subscription subscribe(String name, int capacity) {
        return machine.subscribe(name, capacity);
    }

    @Override
    public <R> R update(long term, Function<Tx, R> body) {
        synchronized (writer) {
            if (required.isPresent() && required.getAsLong() != term) {
                throw new StoreException(Reason.LOST_LEADERSHIP);
            }
            Proposal<R> proposal = machine.propose(clock.now(), body);
            if (proposal.changes()) {
                machine.apply(proposal.transaction());
            }
            return proposal.result();
        }
    }

    @Override
    public <R> CompletableFuture<R> submit(long term, Function<Tx, R> body) {
        try {
            return CompletableFuture.completedFuture(update(term, body));
        } catch (RuntimeException refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
    }

    @Override
    public List<@Nullable StoreException> batch(long term, List<Consumer<Tx>> steps) {
        return Batches.run(steps, body -> submit(term, body));
    }

    /** Closes all subscriptions. */
    @Override
    public void close() {
        machine.close();
    }
}
