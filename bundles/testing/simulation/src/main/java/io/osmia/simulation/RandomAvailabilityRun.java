package io.osmia.simulation;

import java.time.Duration;
import java.util.List;

/** Services with dependencies, kept tasks and minimums under random failures; afterwards all of them converge. */
final class RandomAvailabilityRun extends SeededRun {

    private static final List<String> SERVICES = List.of("db", "web", "edge");

    private int version;

    RandomAvailabilityRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        FaultInjector.NODES.forEach(users::join);
        cluster.run(Duration.ofSeconds(3));
        injector.begin();
        users.create("web", "replicas=4", "depends-on=db", "parallelism=" + chance.below(3),
                oneOf("order=start-first", "min-running=50%", "min-running=100%"));
        users.create("edge", "global", "depends-on=web", policy());
        cluster.run(chance.millis(0, 3_000));
        users.create("db", "replicas=2", policy());
        steps(10 + chance.below(25), 3, Duration.ofSeconds(60));
        injector.end();
        SERVICES.forEach(service -> users.set(service, "image=steady-last", "on-failure=continue"));
        Outcome.await(cluster);
    }

    private String policy() {
        return "on-node-lost=" + oneOf("keep", "keep", "replace-after=40s", "replace");
    }

    @Override
    void step() {
        switch (chance.below(19)) {
            case 0, 1 -> users.set(chance.of(SERVICES),
                    "image=" + oneOf("steady-", "steady-", "slow-", "flaky-") + ++version);
            case 2 -> users.set(oneOf("db", "web"), "replicas=" + (1 + chance.below(5)));
            case 3 -> users.set(oneOf("db", "edge"), policy());
            case 4, 5, 6, 7, 8 -> injector.node();
            case 9, 10, 11, 12 -> injector.machine();
            case 13, 14 -> injector.leader();
            case 15, 16, 17 -> users.rebalance(List.of(), chance.below(3));
            default -> injector.workload();
        }
    }
}
