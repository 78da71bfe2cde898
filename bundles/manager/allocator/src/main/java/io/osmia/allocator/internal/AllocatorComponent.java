package io.osmia.allocator.internal;

import io.osmia.roles.Clock;
import io.osmia.roles.Leadership;
import io.osmia.roles.PoolUsage;
import io.osmia.store.Store;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.StoreLoop;
import java.util.concurrent.CompletableFuture;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Runs the allocator on the leader. */
@Component(service = PoolUsage.class, immediate = true)
public final class AllocatorComponent implements PoolUsage {

    private final Allocator allocator = new Allocator();
    private final Store store;
    private final StoreLoop loop;

    @Activate
    public AllocatorComponent(@Reference Leadership leadership, @Reference Store store, @Reference Clock clock) {
        this.store = store;
        loop = new StoreLoop("allocator", store, clock, new Reconciliation(store, leadership.term(), allocator))
                .start();
    }

    @Override
    public CompletableFuture<Pools> measure() {
        return CompletableFuture.supplyAsync(() -> allocator.usage(store.view()), loop::post);
    }

    @Deactivate
    public void close() {
        loop.close();
    }
}
