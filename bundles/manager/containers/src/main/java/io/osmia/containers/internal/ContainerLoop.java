package io.osmia.containers.internal;

import io.osmia.containers.internal.tasks.ContainerSupervisor;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.StoreLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Runs the {@link ContainerSupervisor} while this manager leads. */
@Component(service = {})
public final class ContainerLoop {

    private final StoreLoop loop;

    @Activate
    public ContainerLoop(
            @Reference Leadership leadership,
            @Reference Store store,
            @Reference Clock clock,
            @Reference Ids ids) {
        loop = new StoreLoop("container-supervisor", store, clock,
                new Reconciliation(store, leadership.term(), new ContainerSupervisor(ids))).start();
    }

    @Deactivate
    void deactivate() {
        loop.close();
    }
}
