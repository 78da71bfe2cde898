package io.osmia.control.internal;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;
import io.osmia.control.Answers;
import io.osmia.control.calls.AttachmentCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.transport.Caller;
import io.osmia.wire.swarmkit.AttachNetworkRequest;
import io.osmia.wire.swarmkit.AttachNetworkResponse;
import io.osmia.wire.swarmkit.DetachNetworkRequest;
import io.osmia.wire.swarmkit.DetachNetworkResponse;
import io.osmia.wire.swarmkit.ResourceAllocatorGrpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code docker.swarmkit.v1.ResourceAllocator}, on the leader. */
@Component(service = BindableService.class)
public final class Attachments implements BindableService {

    private final AttachmentCalls calls;

    /** @param founded delays activation until the cluster object exists */
    @Activate
    public Attachments(
            @Reference Founded founded,
            @Reference Leadership leadership,
            @Reference Store store,
            @Reference Clock clock,
            @Reference Ids ids) {
        calls = new AttachmentCalls(new StoreAccess(store, leadership.term(), clock, ids));
    }

    @Override
    public ServerServiceDefinition bindService() {
        return new ResourceAllocatorGrpc.ResourceAllocatorImplBase() {
            @Override
            public void attachNetwork(AttachNetworkRequest request, StreamObserver<AttachNetworkResponse> answer) {
                Answers.unary(request, asked -> calls.attach(Caller.current().nodeId(), asked), answer);
            }

            @Override
            public void detachNetwork(DetachNetworkRequest request, StreamObserver<DetachNetworkResponse> answer) {
                Answers.unary(request, asked -> calls.detach(Caller.current().nodeId(), asked), answer);
            }
        }.bindService();
    }
}
