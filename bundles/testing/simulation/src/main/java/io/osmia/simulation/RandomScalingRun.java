package io.osmia.simulation;

import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.util.Objects;

/**
 * A service with autoscaling under random loads, updates and failures: {@link ScalingRules} hold throughout. Afterwards a
 * load that steps to eight times its size gets its replicas within three periods, and keeps them for fifty.
 */
final class RandomScalingRun extends SeededRun {

    private static final String WEB = "web";
    private static final Duration PERIOD = Duration.ofSeconds(15);

    RandomScalingRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        FaultInjector.NODES.forEach(users::join);
        users.create(WEB, anyBounds());
        injector.begin();
        steps(5 + chance.below(20), 2, Duration.ofSeconds(40));
        injector.end();
        FaultInjector.NODES.forEach(node -> cluster.load().silence(node, false));
        loadSteps();
    }

    private String anyBounds() {
        int min = 1 + chance.below(3);
        return "autoscale=cpu=70%,min=" + min + ",max=" + (min + chance.below(6)) + ",period=5s,up="
                + chance.below(2) * 5
                + "s,down=" + chance.below(3) * 10 + "s";
    }

    @Override
    void step() {
        switch (chance.below(16)) {
            case 0, 1, 2, 3, 4 -> cluster.load().set(WEB, chance.below(800));
            case 5 -> users.set(WEB, chance.in(4) ? "autoscale=" : anyBounds());
            case 6, 7 -> users.set(WEB, "image=" + oneOf("steady", "slow", "crashing", "broken"),
                    "on-failure=" + oneOf("pause", "rollback"));
            case 8 -> users.attempt(() -> users.rollBack(WEB));
            case 9 -> cluster.load().silence(injector.anyNode(), chance.in(2));
            case 10 -> injector.node();
            case 11 -> injector.machine();
            case 12, 13 -> injector.leader();
            case 14 -> injector.clock();
            default -> injector.workload();
        }
    }

    private void loadSteps() {
        users.set(WEB, "autoscale=cpu=70%,max=20,down=30s", "image=steady-last", "parallelism=0",
                "on-failure=continue");
        cluster.load().set(WEB, 130);
        cluster.run(Duration.ofMinutes(4).plus(chance.millis(0, 15_000)));
        requireReplicas(2, "the replicas follow the load");
        cluster.load().set(WEB, 8 * 130);
        cluster.run(PERIOD.multipliedBy(3));
        requireReplicas(15, "a step is answered within three periods");
        for (int period = 0; period < 50; period++) {
            cluster.load().set(WEB, 8 * 130 - 50 + chance.below(100));
            cluster.run(PERIOD);
            requireReplicas(15, "noise within the tolerance changes nothing");
        }
    }

    private void requireReplicas(long expected, String rule) {
        Service service = Objects.requireNonNull(cluster.view().get(Table.SERVICES, WEB));
        if (service.getSpec().getReplicated().getReplicas() != expected) {
            throw new BrokenRule(rule + ": " + expected + " are expected of " + service);
        }
    }
}
