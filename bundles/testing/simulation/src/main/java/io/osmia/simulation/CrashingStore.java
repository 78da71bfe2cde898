package io.osmia.simulation;

import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Subscription;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.machine.Batches;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The store as one leader sees it. The leader may crash before any write, or after the commit but before it learns the
 * result.
 */
final class CrashingStore implements Store {

    private final Store store;
    private final BooleanSupplier dies;

    CrashingStore(Store store, BooleanSupplier dies) {
        this.store = store;
        this.dies = dies;
    }

    @Override
    public View view() {
        return store.view();
    }

    @Override
    public Subscription subscribe(String name, int capacity) {
        return store.subscribe(name, capacity);
    }

    @Override
    public <R> R update(long term, Function<Tx, R> body) {
        if (dies.getAsBoolean()) {
            throw new LeaderCrash("before a write");
        }
        R result = store.update(term, body);
        if (dies.getAsBoolean()) {
            throw new LeaderCrash("after a write");
        }
        return result;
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
}
