package io.osmia.simulation;

import io.osmia.wire.osmia.Team;
import io.osmia.wire.osmia.TeamResources;
import java.time.Duration;
import java.util.List;

/**
 * Services with changing priorities compete for nodes that are too small for all of them, with drains, updates, local volumes, a team's
 * quota and new leaders. The full cluster has to come to rest; with larger machines all services converge.
 */
final class RandomPriorityRun extends SeededRun {

    private static final List<String> REPLICATED = List.of("db", "web", "api", "worker");
    private static final List<String> SERVICES = List.of("db", "web", "api", "worker", "edge");
    private static final Team TEAM = Team.newBuilder().setName("shop").addStacks("shop").setMaxPriority(1)
            .setQuota(TeamResources.newBuilder().setTasks(9).setMemoryBytes(20L << 30)).build();

    private final DataOperator operator = new DataOperator(cluster, users);
    private int version;

    RandomPriorityRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        describeMachines("memory=6g", "cpus=4", "gpus=1");
        FaultInjector.NODES.forEach(users::join);
        users.team(TEAM);
        cluster.run(Duration.ofSeconds(3));
        users.create("worker", "replicas=4", "memory=2g", "cpus=1", "priority=-1",
                oneOf("gpus=1", "port=80", "max-unavailable=1"));
        users.create("web", "stack=shop", "replicas=4", "memory=2g",
                oneOf("max-unavailable=1", "max-unavailable=50%", "min-running=50%", "order=start-first"));
        users.create("batch", "completions=6", "concurrent=3", "image=finishing", "memory=1g", anyPriority());
        cluster.run(chance.millis(0, 8_000));
        users.create("api", "stack=shop", "replicas=2", "memory=2g", "cpus=2", "priority=1",
                oneOf("port=80", "max-per-node=1", "canary=1", "spread=node.labels.colour", "on-node-lost=keep"));
        users.create("db", "replicas=2", "memory=3g", "gpus=1", "local-volume=db-{{.Task.Slot}}", anyPriority(),
                oneOf("volume-policy=stay", "volume-policy=stay", "label=loose"));
        users.create("edge", "global", "memory=1g", anyPriority());
        injector.begin();
        steps(10 + chance.below(20), 3, Duration.ofSeconds(40));

        injector.heal();
        users.set("api", "canary=");
        SERVICES.forEach(service -> users.set(service, "image=steady-last", "on-failure=continue"));
        Outcome.awaitRest(cluster);
        Outcome.requireReasons(cluster);
        PriorityRules.requireSettled(cluster);

        injector.activateNodes();
        describeMachines("memory=64g", "cpus=64", "gpus=16");
        users.set("worker", "port=");
        operator.resolve();
        Outcome.await(cluster);
    }

    private void describeMachines(String... resources) {
        FaultInjector.NODES
                .forEach(node -> cluster.machine(node).describe(machine -> Settings.set(machine, List.of(resources))));
    }

    private String anyPriority() {
        return "priority=" + oneOf("-2", "-1", "", "1", "2", "3");
    }

    @Override
    void step() {
        switch (chance.below(20)) {
            case 0, 1, 2, 3 -> set(chance.of(SERVICES), anyPriority());
            case 4, 5 -> set(chance.of(SERVICES), "image=" + oneOf("steady-", "slow-") + ++version);
            case 6 -> set(chance.of(SERVICES), "memory=" + oneOf("1g", "2g", "3g"));
            case 7, 8 -> set(chance.of(REPLICATED), "replicas=" + (1 + chance.below(4)));
            case 9 -> set("batch", "image=finishing-" + ++version);
            case 10, 11, 12 -> injector.node();
            case 13, 14 -> injector.machine();
            case 15, 16 -> injector.leader();
            case 17 -> injector.label();
            case 18 -> operator.attempt("move db.1 " + injector.anyNode());
            default -> injector.workload();
        }
    }

    private void set(String service, String setting) {
        users.attempt(() -> users.set(service, setting));
    }
}
