package io.osmia.control.internal;

import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import io.osmia.control.Answers;
import io.osmia.control.calls.PromotionCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.wire.osmia.ListStagedUpdatesRequest;
import io.osmia.wire.osmia.ListStagedUpdatesResponse;
import io.osmia.wire.osmia.PromoteServiceRequest;
import io.osmia.wire.osmia.PromoteServiceResponse;
import io.osmia.wire.osmia.PromotionsGrpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Promotions}, on the leader. */
@Component(service = BindableService.class)
public final class PromotionService extends PromotionsGrpc.PromotionsImplBase {

    private final PromotionCalls calls;

    @Activate
    public PromotionService(
            @Reference Leadership leadership, @Reference Store store, @Reference Clock clock, @Reference Ids ids) {
        calls = new PromotionCalls(new StoreAccess(store, leadership.term(), clock, ids));
    }

    @Override
    public void promoteService(PromoteServiceRequest request, StreamObserver<PromoteServiceResponse> answer) {
        Answers.unary(request, calls::promote, answer);
    }

    @Override
    public void listStagedUpdates(ListStagedUpdatesRequest request, StreamObserver<ListStagedUpdatesResponse> answer) {
        Answers.unary(request, calls::list, answer);
    }
}
