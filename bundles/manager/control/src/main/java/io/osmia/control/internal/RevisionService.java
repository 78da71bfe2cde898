package io.osmia.control.internal;

import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import io.osmia.control.Answers;
import io.osmia.control.calls.ServiceCalls;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.wire.osmia.ListRevisionsRequest;
import io.osmia.wire.osmia.ListRevisionsResponse;
import io.osmia.wire.osmia.RevisionsGrpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Revisions}, on the leader. */
@Component(service = BindableService.class)
public final class RevisionService extends RevisionsGrpc.RevisionsImplBase {

    private final Store store;

    /** @param leadership restricts the component to the leader, which has the caller's own changes */
    @Activate
    public RevisionService(@Reference Leadership leadership, @Reference Store store) {
        this.store = store;
    }

    @Override
    public void listRevisions(ListRevisionsRequest request, StreamObserver<ListRevisionsResponse> answer) {
        Answers.unary(request, asked -> ServiceCalls.revisions(store.view(), asked), answer);
    }
}
