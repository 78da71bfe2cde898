package io.osmia.containers.internal;

import io.grpc.BindableService;
import io.osmia.control.Founded;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.ContainerNetworksGrpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.ContainerNetworks}, on the leader. */
@Component(service = BindableService.class)
public final class ContainerNetworkService extends UnaryService {

    /** @param founded delays activation until the cluster object exists */
    @Activate
    public ContainerNetworkService(@Reference Founded founded, @Reference Leadership leadership,
            @Reference Store store, @Reference Clock clock, @Reference Ids ids) {
        super(ContainerNetworksGrpc.getServiceDescriptor());
        ContainerNetworkCalls calls = new ContainerNetworkCalls(new StoreAccess(store, leadership.term(), clock, ids));
        serve(ContainerNetworksGrpc.getConnectMethod(), request -> calls.connect(Caller.current().nodeId(), request));
        serve(ContainerNetworksGrpc.getDisconnectMethod(),
                request -> calls.disconnect(Caller.current().nodeId(), request));
    }
}
