package io.osmia.simulation;

import static io.osmia.store.RecordKind.STAGED_UPDATE;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Canary and blue-green updates, promotions and rollbacks under random failures; afterwards all services converge. */
final class RandomStagingRun extends SeededRun {

    private static final List<String> SERVICES = List.of("web", "api", "edge");

    private int version;

    RandomStagingRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        FaultInjector.NODES.forEach(users::join);
        cluster.run(Duration.ofSeconds(3));
        create("web", "replicas=3", "canary=" + (1 + chance.below(2)),
                oneOf("order=stop-first", "order=start-first", "min-running=50%"));
        create("api", "replicas=2", "blue-green", "keep-old=40s");
        create("edge", ("global " + oneOf("canary=1", "blue-green keep-old=40s")).split(" "));
        cluster.run(chance.millis(0, 5_000));
        injector.begin();
        steps(10 + chance.below(25), 3, Duration.ofSeconds(30));
        injector.end();
        SERVICES.forEach(
                service -> users.set(service, "image=steady-last", "on-failure=continue", "promote-after=10s"));
        Outcome.await(cluster);
        Rules.require(STAGED_UPDATE.keys(cluster.view()).isEmpty(), "a staged update leaves no record",
                STAGED_UPDATE.keys(cluster.view()));
    }

    @Override
    void step() {
        String service = chance.of(SERVICES);
        switch (chance.below(20)) {
            case 0, 1, 2, 3, 4 -> users.set(service,
                    "image=" + oneOf("steady-", "steady-", "steady-", "slow-", "flaky-") + ++version);
            case 5, 6, 7, 8 -> users.attempt(() -> users.promote(service));
            case 9, 10 -> users.attempt(() -> users.rollBack(service));
            case 11 -> users.set(oneOf("web", "api"), "replicas=" + (1 + chance.below(5)));
            case 12 -> users.set(service, "promote-after=" + oneOf("", "5s", "30s"));
            case 13, 14 -> injector.node();
            case 15, 16 -> injector.machine();
            case 17, 18 -> injector.leader();
            default -> injector.workload();
        }
    }

    private void create(String service, String... settings) {
        List<String> all = new ArrayList<>(List.of(settings));
        all.add("on-failure=" + oneOf("pause", "continue", "rollback"));
        all.add("on-node-lost=" + oneOf("replace", "replace", "keep"));
        users.create(service, all.toArray(String[]::new));
    }
}
