package io.osmia.simulation;

import io.osmia.control.admission.Policies;
import io.osmia.control.calls.NodeCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.plans.internal.PlanChanges;
import io.osmia.plans.internal.Planner;
import io.osmia.roles.MemberChanges;
import io.osmia.roles.MemberChanges.QuorumLoss;
import io.osmia.roles.Membership;
import io.osmia.roles.Membership.Member;
import io.osmia.roles.Registration;
import io.osmia.scheduler.internal.DryRunPlugins;
import io.osmia.scheduler.internal.LoadCache;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.PlanChange;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Plans changes of a simulated cluster, and makes the same changes through the calls of the control API. */
final class SimulatedPlans implements AutoCloseable {

    private final SimulatedCluster cluster;
    private final DryRunPlugins placement;

    SimulatedPlans(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.placement = DryRunPlugins.of(cluster.clock(), cluster.placement().plugins()::plugins,
                new LoadCache(cluster.load()::machines, cluster::now, Runnable::run)::await);
    }

    GetPlanResponse plan(GetPlanRequest request, boolean viewer) {
        return new Planner(changes(viewer), () -> {}).plan(cluster.view(), cluster.clock().now(), request);
    }

    /** A node that is to be down loses its machine, and the dispatcher has to notice that. */
    void carryOut(PlanChange change) {
        if (change.hasNodeDown()) {
            cluster.machine(change.getNodeDown()).killMachine();
            return;
        }
        changes(false).apply(new StoreAccess(cluster.store(), cluster.term(), cluster.clock(), cluster.ids()), change);
        if (change.hasRemoveNode()) {
            cluster.removeMachine(change.getRemoveNode().getNodeId());
        }
    }

    private PlanChanges changes(boolean viewer) {
        NoManagers none = new NoManagers();
        return new PlanChanges(placement, fork -> new NodeCalls(fork, none, none, SimulatedCluster.ID), fork -> {
            throw new IllegalArgumentException("the simulation plans services and nodes only");
        }, Policies.NONE, viewer);
    }

    @Override
    public void close() {
        placement.close();
    }

    /** The simulation has no raft group. */
    static final class NoManagers implements Membership, MemberChanges {

        @Override
        public List<Member> members() {
            return List.of();
        }

        @Override
        public Registration onChange(Runnable listener) {
            return () -> {};
        }

        @Override
        public Optional<QuorumLoss> objection(long raftId) {
            return Optional.empty();
        }

        @Override
        public void add(Member newcomer) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void remove(long raftId) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void transferLeadership(OptionalLong raftId) {
            throw new UnsupportedOperationException();
        }
    }
}
