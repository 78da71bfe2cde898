package io.osmia.simulation;

import io.osmia.settings.ServiceSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Services with local volumes under random failures, with moves that break off at any step. */
final class RandomDataRun extends SeededRun {

    /** The mix of steps in a run. A seed repeats its history only with the mix that it was found with. */
    enum Steps {
        MOUNTS,
        /** As {@link #MOUNTS}, with four times as many changes of mounts and policies. */
        MANY_MOUNTS,
        /** As {@link #MOUNTS}, with three members that have a limit, and with commands for single slots. */
        MEMBERS
    }

    private final DataOperator operator = new DataOperator(cluster, users);
    private final List<String> disposable = new ArrayList<>();
    private final Steps steps;
    private String shared = "";
    private int version;

    RandomDataRun(long seed) {
        this(seed, Steps.MOUNTS);
    }

    RandomDataRun(long seed, Steps steps) {
        super(seed);
        this.steps = steps;
    }

    @Override
    void play() {
        FaultInjector.NODES.forEach(node -> cluster.machine(node).useEngine("docker"));
        FaultInjector.NODES.forEach(users::join);
        cluster.run(Duration.ofSeconds(3));
        operator.deploy("db", "stack=shop replicas=2 local-volume=db-{{.Task.Slot}} "
                + oneOf("volume-policy=stay", "on-node-lost=keep", "label=loose"));
        operator.deploy("cache",
                "replicas=2 local-volume=cache " + oneOf("port=80", "max-per-node=1", "order=start-first"));
        shared = operator.deploySharing();
        operator.deploy("job", "stack=shop completions=1 image=finishing "
                + oneOf(shared, shared, "local-volume=results", "local-volume=results volume-policy=stay"));
        if (steps == Steps.MEMBERS) {
            users.set(operator.id("db"), "replicas=3", "max-unavailable=1");
        }
        cluster.run(Duration.ofSeconds(20));
        injector.begin();
        steps(10 + chance.below(20), 3, Duration.ofSeconds(60));
        injector.heal();
        injector.activateNodes();
        List.of("db", "cache").forEach(
                service -> users.set(operator.id(service), "image=steady-last", "constraint=", "on-failure=continue"));
        operator.resolve();
        Outcome.await(cluster);
    }

    @Override
    void step() {
        if (steps == Steps.MEMBERS && chance.in(2)) {
            changeMembers();
            return;
        }
        if (chance.in(steps == Steps.MANY_MOUNTS ? 2 : 8)) {
            changeSpec();
            cluster.run(chance.millis(0, 3_000));
        }
        if (chance.in(6)) {
            operator.discard();
        }
        String service = operator.id(oneOf("db", "db", "cache"));
        switch (chance.below(26)) {
            case 0, 1 ->
                users.set(service,
                        "image=" + oneOf("steady-", "steady-", "slow-", "flaky-", "broken-", "missing-") + ++version);
            case 2 -> users.set(service, "replicas=" + chance.below(3));
            case 20 ->
                users.set(operator.id("db"), oneOf("volume-policy=stay", "constraint=node.id!=" + injector.anyNode()));
            case 21 -> cluster.machine(injector.anyNode()).useEngine(oneOf("docker", "podman", "podman"));
            case 22 -> changePolicy();
            case 23 -> operator.restart("job");
            case 24 -> operator.attempt(oneOf("backup shop" + oneOf("", " no-room"), "restore shop"));
            case 25 -> operator.runContainer();
            case 3 -> users.attempt(() -> users.rebalance(List.of(), 0));
            case 4, 5, 6, 7, 16, 17, 18, 19 -> operator.step();
            case 8, 9 -> injector.node();
            case 10, 11, 12 -> injector.machine();
            case 13, 14 -> injector.leader();
            default -> injector.workload();
        }
    }

    /** Several commands within seconds compete for the one member that may go. */
    private void changeMembers() {
        if (chance.in(4)) {
            users.set(operator.id("db"),
                    oneOf("replicas=3", "replicas=4", "max-unavailable=1", "max-unavailable=", "min-running=60%"));
        }
        for (int left = chance.below(3); left >= 0; left--) {
            String slot = " db." + (1 + chance.below(3));
            String override = chance.in(6) ? " allow-unavailable" : "";
            operator.attempt(oneOf("restart" + slot + override, "stop" + slot + override, "start" + slot,
                    "backup" + slot + override + oneOf("", " no-room"),
                    "backup" + slot + " unattended" + oneOf("", " no-room"),
                    "backup shop" + override + oneOf("", " no-room"),
                    "move" + slot + " " + injector.anyNode() + override));
            cluster.run(chance.millis(0, 2_000));
        }
    }

    /** Changes mounts or the policy of the cluster, or rolls any change back. */
    private void changeSpec() {
        String uploads = shared.substring(shared.indexOf("local-volume="));
        switch (chance.below(6)) {
            case 0 -> users.set(operator.id("db"), "local-volume="
                    + oneOf("db-{{.Task.Slot}}", "db-{{.Task.Slot}},log-{{.Task.Slot}}", "log-{{.Task.Slot}}"));
            case 1 -> users.set(operator.id("app"), oneOf(uploads, uploads + ",queue", "local-volume=queue"));
            case 2 -> users.set(operator.id("cron"), oneOf(uploads, uploads + ":ro"));
            case 3 -> users.labelCluster(ServiceSettings.VOLUMES.key(), oneOf("stay", "stay", "disposable", ""));
            default -> users.attempt(() -> users.rollBack(operator.id(oneOf("db", "db", "cache", "app", "cron"))));
        }
    }

    /** Makes a service disposable, or takes that back. */
    private void changePolicy() {
        if (disposable.isEmpty() || chance.in(3)) {
            disposable.add(oneOf("db", "cache", "app", "cron", "reader", "job"));
            users.set(operator.id(disposable.getLast()), "volume-policy=disposable");
        } else {
            users.set(operator.id(disposable.removeFirst()), "volume-policy=stay");
        }
    }

}
