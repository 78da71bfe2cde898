package io.osmia.simulation;

import java.time.Duration;
import java.util.List;

/** Services with dependencies, kept tasks and minimums under random failures; afterwards all of them converge. */
public final class RandomRolloutRun {

    private static final List<String> SERVICES = List.of("db", "web", "edge");

    private final SimulatedCluster cluster;
    private final Users users;
    private final FaultInjector injector;
    private final Chance chance;
    private int version;

    private RandomRolloutRun(long seed) {
        this.cluster = new SimulatedCluster(seed);
        this.users = new Users(cluster);
        this.injector = new FaultInjector(cluster, users);
        this.chance = cluster.chance();
    }

    /** @throws BrokenRun with the history, when a rule was broken */
    public static void of(long seed) {
        RandomRolloutRun run = new RandomRolloutRun(seed);
        try {
            run.all();
        } catch (RuntimeException e) {
            throw new BrokenRun(seed, run.cluster.toString(), e);
        }
    }

    private void all() {
        FaultInjector.NODES.forEach(users::join);
        cluster.run(Duration.ofSeconds(3));
        injector.begin();
        create("web", "replicas=4", "depends-on=db", "parallelism=" + chance.below(3),
                chance.of(List.of("order=start-first", "min-running=50%", "min-running=100%")));
        create("edge", "global", "depends-on=web", policy());
        cluster.run(chance.millis(0, 3_000));
        create("db", "replicas=2", policy());
        for (int left = 10 + chance.below(25); left > 0; left--) {
            something();
            cluster.run(chance.in(3) ? chance.millis(5_000, 60_000) : chance.millis(0, 3_000));
        }
        injector.end();
        SERVICES.forEach(service -> update(service, "image=steady-last", "on-failure=continue"));
        Outcome.await(cluster);
    }

    private String policy() {
        return "on-node-lost=" + chance.of(List.of("keep", "keep", "replace-after=40s", "replace"));
    }

    private void something() {
        switch (chance.below(19)) {
            case 0, 1 -> update(chance.of(SERVICES),
                    "image=" + chance.of(List.of("steady-", "steady-", "slow-", "flaky-")) + ++version);
            case 2 -> update(chance.of(List.of("db", "web")), "replicas=" + (1 + chance.below(5)));
            case 3 -> update(chance.of(List.of("db", "edge")), policy());
            case 4, 5, 6, 7, 8 -> injector.node();
            case 9, 10, 11, 12 -> injector.machine();
            case 13, 14 -> injector.leader();
            case 15, 16, 17 -> users.rebalance(List.of(), chance.below(3));
            default -> injector.workload();
        }
    }

    private void create(String service, String... settings) {
        cluster.history().add("%s: %s", service, List.of(settings));
        users.create(service, service.equals("edge"), spec -> Settings.set(Settings.usual(spec), List.of(settings)));
    }

    private void update(String service, String... settings) {
        cluster.history().add("%s: %s", service, List.of(settings));
        users.update(service, spec -> Settings.set(spec, List.of(settings)));
    }
}
