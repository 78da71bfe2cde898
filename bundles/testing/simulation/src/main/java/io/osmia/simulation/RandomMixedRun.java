package io.osmia.simulation;

import java.time.Duration;
import java.util.List;

/**
 * All features on one service, switched on and off at any moment. The users do not know which settings go together: the API
 * decides that. After the faults the service converges or says why not, and then it takes a version that works.
 */
sealed class RandomMixedRun extends SeededRun permits RandomStopRun, RandomAddressRun {

    static final String WEB = "web";

    final DataOperator operator = new DataOperator(cluster, users);
    private int version;

    RandomMixedRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        for (String node : List.of("a", "b", "c")) {
            cluster.machine(node).describe(machine -> Settings.set(machine, List.of("memory=4g")));
            users.join(node);
        }
        users.network("ingress", true);
        users.create("migrate", "completions=1", "image=finishing", "restart=none");
        createService();
        if (chance.in(3)) {
            change("local-volume=" + oneOf("data", "data-{{.Task.Slot}}") + oneOf("", " volume-policy=stay"));
        }
        if (chance.in(6)) {
            operator.deploySharing();
        }
        for (int left = 6; left > 0; left--) {
            change(anyFeature());
        }
        cluster.run(Duration.ofSeconds(20));
        injector.begin();
        steps(8 + chance.below(12), 3, Duration.ofSeconds(25));
        injector.heal();
        injector.activateNodes();
        Outcome.awaitOrReason(cluster, WEB);
        deployWhatWorks();
        operator.resolve();
        Outcome.await(cluster);
    }

    void createService() {
        users.create(WEB, chance.in(5) ? "global" : "replicas=3");
    }

    @Override
    void step() {
        if (cluster.hasLocalVolumes() && chance.in(3)) {
            operator.step();
        }
        switch (chance.below(24)) {
            case 0, 1, 2, 3 -> change(anyImage());
            case 4, 5 -> change(anyImage() + " " + anyFeature());
            case 6, 7, 8 -> change(anyFeature());
            case 9, 10 -> change("replicas=" + chance.below(5));
            case 11, 12 -> users.attempt(() -> users.rollBack(WEB));
            case 13, 14 -> users.attempt(() -> users.promote(WEB));
            case 15 -> users.attempt(() -> users.rebalance(List.of(WEB), chance.below(3)));
            case 16 -> users.set("migrate", "image=" + oneOf("finishing", "broken"));
            case 17 -> cluster.load().set(WEB, chance.below(300));
            case 18, 19 -> injector.node();
            case 20, 21 -> injector.machine();
            case 22 -> injector.leader();
            default -> injector.workload();
        }
    }

    String anyImage() {
        return "image=" + oneOf("steady-", "steady-", "steady-", "slow-", "flaky-", "crashing-", "broken-", "missing-")
                + ++version;
    }

    String anyFeature() {
        return switch (chance.below(12)) {
            case 0 -> "autoscale=" + (chance.in(4) ? ""
                    : "cpu=70%,period=10s,down=10s,min=" + oneOf("1", "2") + ",max=" + oneOf("2", "4"));
            case 1 -> "min-running=" + oneOf("", "1", "2", "3", "50%", "100%");
            case 2, 3 -> "canary= blue-green=no keep-old= promote-after= "
                    + oneOf("", "canary=1", "canary=2", "blue-green keep-old=20s");
            case 4 -> "promote-after=" + oneOf("", "5s", "20s");
            case 5 -> "order=" + oneOf("start-first", "stop-first");
            case 6 -> "on-failure=" + oneOf("pause", "continue", "rollback", "rollback");
            case 7 -> "parallelism=" + chance.below(3) + " delay=" + oneOf("0s", "3s");
            case 8 -> "on-node-lost=" + oneOf("", "keep", "replace-after=20s");
            case 9 -> "depends-on=" + oneOf("", "migrate", "migrate");
            case 10 -> oneOf("max-per-node=2", "memory=1g", "constraint=node.id!=a", "constraint=");
            default -> oneOf("publish=8080", "port=80", "attempts=2", "restart=on-failure",
                    "writers=" + oneOf("one", "several"));
        };
    }

    void change(String settings) {
        users.attempt(() -> users.set(WEB, settings.split(" ")));
    }

    /** The nodes may have no room for a second task of a slot, so this update stops the old tasks first. */
    private void deployWhatWorks() {
        users.set("migrate", "image=finishing");
        users.set(WEB, "image=steady-last", "order=stop-first", "constraint=", "port=", "autoscale=",
                "canary=", "blue-green=no", "keep-old=", "promote-after=");
    }
}
