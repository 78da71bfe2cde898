package io.osmia.simulation;

import io.osmia.model.Ownership;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.osmia.TeamResources;
import java.time.Duration;
import java.util.List;

/** Two services of a team compete for its quota, with autoscaling, staged updates, and updates that fail. */
final class RandomQuotaRun extends SeededRun {

    private static final List<String> SERVICES = List.of("web", "api");
    private static final Team TEAM = Team.newBuilder().setName("shop").addStacks("shop")
            .setQuota(TeamResources.newBuilder().setTasks(8).setMemoryBytes(12L << 30)).build();

    private int version;

    RandomQuotaRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        for (String node : List.of("a", "b")) {
            cluster.machine(node).describe(machine -> Settings.set(machine, List.of("memory=64g")));
            users.join(node);
        }
        users.team(TEAM);
        for (String service : SERVICES) {
            users.create(service, false, spec -> {
                spec.getAnnotationsBuilder().putLabels(Ownership.STACK_LABEL, TEAM.getStacks(0));
                return Settings.set(Settings.usual(spec), List.of("replicas=2", "memory=2g"));
            });
        }
        cluster.run(Duration.ofSeconds(10));
        for (int round = 0; round < 6; round++) {
            steps(4, 4, Duration.ofSeconds(15));
            cluster.run(Duration.ofSeconds(5));
            QuotaRules.requireTasksFit(cluster.view(), TEAM);
        }
    }

    @Override
    void step() {
        String service = chance.of(SERVICES);
        users.attempt(() -> {
            switch (chance.below(8)) {
                case 0 -> users.rollBack(service);
                case 1 -> users.promote(service);
                case 2 -> cluster.load().set(service, chance.below(500));
                default -> users.set(service, (anyChange() + " " + anyChange()).split(" +"));
            }
        });
    }

    private String anyChange() {
        return switch (chance.below(8)) {
            case 0 -> "image=" + oneOf("steady-", "slow-", "crashing-", "broken-") + ++version;
            case 1, 2 -> "replicas=" + (1 + chance.below(6));
            case 3, 4 -> "memory=" + oneOf("1g", "2g", "3g");
            case 5 -> "autoscale=" + oneOf("", "cpu=70%,period=10s,down=10s,min=1,max=4");
            case 6 -> "canary= blue-green=no keep-old= " + oneOf("", "canary=2", "blue-green keep-old=20s");
            default -> "on-failure=" + oneOf("pause", "rollback", "rollback");
        };
    }
}
