package io.osmia.control.internal;

import io.grpc.BindableService;
import io.osmia.control.Founded;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.AttachmentCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.transport.Caller;
import io.osmia.wire.swarmkit.ResourceAllocatorGrpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code docker.swarmkit.v1.ResourceAllocator}, on the leader. */
@Component(service = BindableService.class)
public final class Attachments extends UnaryService {

    /** @param founded delays activation until the cluster object exists */
    @Activate
    public Attachments(
            @Reference Founded founded,
            @Reference Leadership leadership,
            @Reference Store store,
            @Reference Clock clock,
            @Reference Ids ids) {
        super(ResourceAllocatorGrpc.getServiceDescriptor());
        AttachmentCalls calls = new AttachmentCalls(new StoreAccess(store, leadership.term(), clock, ids));
        serve(ResourceAllocatorGrpc.getAttachNetworkMethod(), asked -> calls.attach(Caller.current().nodeId(), asked));
        serve(ResourceAllocatorGrpc.getDetachNetworkMethod(), asked -> calls.detach(Caller.current().nodeId(), asked));
    }
}
