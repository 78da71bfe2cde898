package io.osmia.simulation;

import static io.osmia.store.ServiceRecords.STAGED_UPDATE;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Canary and blue-green updates, promotions and rollbacks under random failures; afterwards all services converge. */
public final class RandomStagingRun {

    private static final List<String> SERVICES = List.of("web", "api", "edge");

    private final SimulatedCluster cluster;
    private final Users users;
    private final FaultInjector injector;
    private final Chance chance;
    private int version;

    private RandomStagingRun(long seed) {
        this.cluster = new SimulatedCluster(seed);
        this.users = new Users(cluster);
        this.injector = new FaultInjector(cluster, users);
        this.chance = cluster.chance();
    }

    /** @throws BrokenRun with the history, when a rule was broken */
    public static void of(long seed) {
        RandomStagingRun run = new RandomStagingRun(seed);
        try {
            run.all();
        } catch (RuntimeException e) {
            throw new BrokenRun(seed, run.cluster.toString(), e);
        }
    }

    private void all() {
        FaultInjector.NODES.forEach(users::join);
        cluster.run(Duration.ofSeconds(3));
        create("web", "replicas=3", "canary=" + (1 + chance.below(2)),
                chance.of(List.of("order=stop-first", "order=start-first", "min-running=50%")));
        create("api", "replicas=2", "blue-green", "keep-old=40s");
        create("edge", "global", chance.of(List.of("canary=1", "blue-green")), "keep-old=40s");
        cluster.run(chance.millis(0, 5_000));
        injector.begin();
        for (int left = 10 + chance.below(25); left > 0; left--) {
            something(chance.of(SERVICES));
            cluster.run(chance.in(3) ? chance.millis(5_000, 30_000) : chance.millis(0, 3_000));
        }
        injector.end();
        SERVICES.forEach(service -> update(service, "image=steady-last", "on-failure=continue", "promote-after=10s"));
        Outcome.await(cluster);
        Rules.require(STAGED_UPDATE.serviceIds(cluster.view()).isEmpty(), "a staged update leaves no record",
                STAGED_UPDATE.serviceIds(cluster.view()));
    }

    private void something(String service) {
        switch (chance.below(20)) {
            case 0, 1, 2, 3, 4 -> update(service,
                    "image=" + chance.of(List.of("steady-", "steady-", "steady-", "slow-", "flaky-")) + ++version);
            case 5, 6, 7, 8 -> {
                cluster.history().add("%s is promoted", service);
                users.promote(service);
            }
            case 9, 10 -> {
                cluster.history().add("%s goes back", service);
                users.rollBack(service);
            }
            case 11 -> update(chance.of(List.of("web", "api")), "replicas=" + (1 + chance.below(5)));
            case 12 -> update(service, "promote-after=" + chance.of(List.of("", "5s", "30s")));
            case 13, 14 -> injector.node();
            case 15, 16 -> injector.machine();
            case 17, 18 -> injector.leader();
            default -> injector.workload();
        }
    }

    private void create(String service, String... settings) {
        List<String> all = new ArrayList<>(List.of(settings));
        all.add("on-failure=" + chance.of(List.of("pause", "continue", "rollback")));
        all.add("on-node-lost=" + chance.of(List.of("replace", "replace", "keep")));
        cluster.history().add("%s: %s", service, all);
        users.create(service, service.equals("edge"), spec -> Settings.set(Settings.usual(spec), all));
    }

    private void update(String service, String... settings) {
        cluster.history().add("%s: %s", service, List.of(settings));
        users.update(service, spec -> Settings.set(spec, List.of(settings)));
    }
}
