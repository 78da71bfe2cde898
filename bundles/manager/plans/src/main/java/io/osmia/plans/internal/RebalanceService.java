package io.osmia.plans.internal;

import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import io.osmia.control.Answers;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.scheduler.DryRunPlacement;
import io.osmia.store.Store;
import io.osmia.wire.osmia.RebalanceRequest;
import io.osmia.wire.osmia.RebalanceResponse;
import io.osmia.wire.osmia.RebalancingGrpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Rebalancing}, on the leader. */
@Component(service = BindableService.class)
public final class RebalanceService extends RebalancingGrpc.RebalancingImplBase {

    private final RebalanceCalls calls;

    @Activate
    public RebalanceService(@Reference Leadership leadership, @Reference DryRunPlacement placement,
            @Reference Store store, @Reference Clock clock, @Reference Ids ids) {
        calls = new RebalanceCalls(new StoreAccess(store, leadership.term(), clock, ids), placement);
    }

    /** One at a time, because each call reads the whole cluster, and must see the moves of the call before it. */
    @Override
    public synchronized void rebalance(RebalanceRequest request, StreamObserver<RebalanceResponse> answer) {
        Answers.unary(request, calls::rebalance, answer);
    }
}
