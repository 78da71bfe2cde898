package io.osmia.control.internal;

import io.grpc.BindableService;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.StopCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.scheduler.PlacementRules;
import io.osmia.store.Store;
import io.osmia.wire.osmia.StopsGrpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Stops}, on the leader. */
@Component(service = BindableService.class)
public final class StopService extends UnaryService {

    @Activate
    public StopService(@Reference Leadership leadership, @Reference Store store, @Reference Clock clock,
            @Reference Ids ids,
            @Reference PlacementRules placement) {
        super(StopsGrpc.getServiceDescriptor());
        StopCalls calls = new StopCalls(new StoreAccess(store, leadership.term(), clock, ids), placement);
        serve(StopsGrpc.getAllowUpdateMethod(), calls::allowUpdate);
        serve(StopsGrpc.getAllowDrainMethod(), calls::allowDrain);
        serve(StopsGrpc.getListDrainVetoesMethod(), calls::drainVetoes);
    }
}
