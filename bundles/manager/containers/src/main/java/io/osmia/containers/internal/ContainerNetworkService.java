package io.osmia.containers.internal;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;
import io.osmia.control.Answers;
import io.osmia.control.Founded;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.ConnectContainerRequest;
import io.osmia.wire.osmia.ConnectContainerResponse;
import io.osmia.wire.osmia.ContainerNetworksGrpc;
import io.osmia.wire.osmia.DisconnectContainerRequest;
import io.osmia.wire.osmia.DisconnectContainerResponse;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.ContainerNetworks}, on the leader. */
@Component(service = BindableService.class)
public final class ContainerNetworkService implements BindableService {

    private final ContainerNetworkCalls calls;

    /** @param founded delays activation until the cluster object exists */
    @Activate
    public ContainerNetworkService(@Reference Founded founded, @Reference Leadership leadership,
            @Reference Store store, @Reference Clock clock, @Reference Ids ids) {
        calls = new ContainerNetworkCalls(new StoreAccess(store, leadership.term(), clock, ids));
    }

    @Override
    public ServerServiceDefinition bindService() {
        return new ContainerNetworksGrpc.ContainerNetworksImplBase() {
            @Override
            public void connect(ConnectContainerRequest request, StreamObserver<ConnectContainerResponse> answer) {
                Answers.unary(request, asked -> calls.connect(Caller.current().nodeId(), asked), answer);
            }

            @Override
            public void disconnect(DisconnectContainerRequest request,
                    StreamObserver<DisconnectContainerResponse> answer) {
                Answers.unary(request, asked -> calls.disconnect(Caller.current().nodeId(), asked), answer);
            }
        }.bindService();
    }
}
