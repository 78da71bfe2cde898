package io.osmia.simulation;

import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Duration;
import java.util.List;

/** Random changes of a quiet cluster: the plan that is made before each change equals what then happens. */
final class RandomPlanRun extends SeededRun {

    private static final List<String> SERVICES = List.of("web", "db", "agent");
    private static final Duration QUIET = Duration.ofMinutes(3);

    private final SimulatedPlans plans;

    RandomPlanRun(long seed) {
        super(seed);
        plans = new SimulatedPlans(cluster);
    }

    @Override
    void play() {
        FaultInjector.NODES.forEach(users::join);
        cluster.run(Duration.ofSeconds(10));
        try (plans) {
            for (int left = 12; left > 0; left--) {
                step();
            }
        }
    }

    @Override
    void step() {
        PlanChange change = chance.in(4) ? ofNode() : ofService(chance.of(SERVICES));
        GetPlanResponse plan = plans.plan(GetPlanRequest.newBuilder().addChanges(change).build(), false);
        cluster.history().add("%s is planned as %s", change, plan);
        try (Subscription commits = cluster.store().subscribe("plan", Integer.MAX_VALUE)) {
            plans.carryOut(change);
            cluster.run(QUIET);
            new PlanRules(commits).check(change, plan);
        }
    }

    private PlanChange ofNode() {
        List<Node> nodes = cluster.view().find(Table.NODES, By.ALL);
        Node node = chance.of(nodes);
        PlanChange.Builder change = PlanChange.newBuilder();
        if (chance.in(4)) {
            change.setNodeDown(node.getId());
        } else if (nodes.size() > 1 && chance.in(5)) {
            change.getRemoveNodeBuilder().setNodeId(node.getId()).setForce(true);
        } else {
            boolean active = node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE;
            change.getUpdateNodeBuilder().setNodeId(node.getId()).setNodeVersion(node.getMeta().getVersion())
                    .setSpec(node.getSpec().toBuilder()
                            .setAvailability(active ? NodeSpec.Availability.DRAIN : NodeSpec.Availability.ACTIVE));
        }
        return change.build();
    }

    private PlanChange ofService(String name) {
        PlanChange.Builder change = PlanChange.newBuilder();
        List<Service> found = cluster.view().find(Table.SERVICES, By.name(name));
        if (found.isEmpty()) {
            change.getCreateServiceBuilder().setSpec(created(name));
            return change.build();
        }
        Service service = found.getFirst();
        if (service.getSpec().hasReplicated() && service.getUpdateStatus().getState() != UpdateState.UPDATING
                && service.getUpdateStatus().getState() != UpdateState.ROLLBACK_STARTED && chance.in(4)) {
            change.getRebalanceBuilder().addServiceIds(service.getId()).setMaxMoves(chance.below(3));
            return change.build();
        }
        if (chance.in(10)) {
            change.getRemoveServiceBuilder().setServiceId(service.getId());
            return change.build();
        }
        ServiceSpec.Builder spec = service.getSpec().toBuilder();
        UpdateServiceRequest.Builder update = change.getUpdateServiceBuilder()
                .setServiceId(service.getId()).setServiceVersion(service.getMeta().getVersion());
        if (StagingLabels.awaitsPromotion(service) && chance.in(2)) {
            spec.getAnnotationsBuilder().putLabels(ServiceSettings.PROMOTE.key(), StagingLabels.NOW);
        } else if (service.hasPreviousSpec() && chance.in(5)) {
            update.setRollback(UpdateServiceRequest.Rollback.PREVIOUS);
        } else if (spec.hasReplicated() && chance.in(2)) {
            spec.getReplicatedBuilder().setReplicas(chance.below(8));
        } else {
            Settings.set(spec, List.of("image=steady-" + chance.below(100)));
        }
        update.setSpec(spec);
        return change.build();
    }

    private ServiceSpec.Builder created(String name) {
        ServiceSpec.Builder spec = Settings.usual(ServiceSpec.newBuilder());
        spec.getAnnotationsBuilder().setName(name);
        Settings.set(spec,
                List.of("image=steady", "parallelism=" + chance.below(3), "delay=" + oneOf("0s", "5s"),
                        "order=" + oneOf("stop-first", "start-first"),
                        "constraint=" + oneOf("", "", "node.id!=a", "node.id==b")));
        Settings.set(spec, chance.of(List.of(List.of(), List.of(), List.of("canary=1"),
                List.of("canary=2", "promote-after=20s"), List.of("blue-green", "keep-old=30s"))));
        if (name.equals("agent")) {
            spec.getGlobalBuilder();
            return spec;
        }
        return Settings.set(spec,
                List.of("replicas=" + (1 + chance.below(6)), "max-per-node=" + chance.of(List.of(0, 0, 1, 2))));
    }
}
