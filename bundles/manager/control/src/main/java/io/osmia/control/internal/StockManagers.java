package io.osmia.control.internal;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;
import io.osmia.control.Answers;
import io.osmia.control.Founded;
import io.osmia.control.calls.StockNodes;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.roles.ManagerRole;
import io.osmia.roles.Membership;
import io.osmia.store.Store;
import io.osmia.transport.Caller;
import io.osmia.wire.swarmkit.JoinRequest;
import io.osmia.wire.swarmkit.JoinResponse;
import io.osmia.wire.swarmkit.RaftMembershipGrpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Refuses SwarmKit managers that ask to join the raft group. Osmia's managers join through {@code osmia.v1.Managers}.
 */
@Component(service = BindableService.class)
public final class StockManagers implements BindableService {

    private final StockNodes nodes;

    /** @param founded delays activation until the cluster object exists */
    @Activate
    public StockManagers(
            @Reference Founded founded,
            @Reference Leadership leadership,
            @Reference ManagerRole manager,
            @Reference Membership membership,
            @Reference Store store,
            @Reference Clock clock,
            @Reference Ids ids) {
        nodes = new StockNodes(
                new StoreAccess(store, leadership.term(), clock, ids), membership, manager.clusterId());
    }

    @Override
    public ServerServiceDefinition bindService() {
        return new RaftMembershipGrpc.RaftMembershipImplBase() {
            @Override
            public void join(JoinRequest request, StreamObserver<JoinResponse> answer) {
                Answers.unary(request, asked -> refuse(), answer);
            }
        }.bindService();
    }

    private JoinResponse refuse() {
        throw nodes.refuse(Caller.current().nodeId()).exception();
    }
}
