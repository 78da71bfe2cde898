package io.osmia.simulation;

import static io.osmia.store.ServiceRecords.JOB_RUNS;
import com.google.protobuf.Timestamp;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** Periodic jobs under random failures: {@link ScheduleRules} hold throughout, and afterwards each job succeeds again. */
public final class RandomScheduleRun {

    private static final List<String> JOBS = List.of("backup", "sweep");

    private final SimulatedCluster cluster;
    private final Users users;
    private final FaultInjector injector;
    private final Chance chance;

    private RandomScheduleRun(long seed) {
        this.cluster = new SimulatedCluster(seed);
        this.users = new Users(cluster);
        this.injector = new FaultInjector(cluster, users);
        this.chance = cluster.chance();
    }

    /** @throws BrokenRun with the history, when a rule was broken */
    public static void of(long seed) {
        RandomScheduleRun run = new RandomScheduleRun(seed);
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
        for (int left = 5 + chance.below(20); left > 0; left--) {
            something(chance.of(JOBS));
            cluster.run(chance.in(4) ? chance.millis(5_000, 60_000) : chance.millis(0, 3_000));
        }
        injector.end();
        JOBS.stream().filter(users::hasService).forEach(this::succeeds);
    }

    private void something(String job) {
        switch (chance.below(16)) {
            case 0, 1, 2, 3 -> set(job, List.of(
                    "every=" + chance.of(List.of("7s", "30s", "2m")),
                    "image=" + chance.of(List.of("finishing-1", "finishing-2", "steady", "slow", "crashing", "broken")),
                    "overlap=" + chance.of(List.of("skip", "queue", "replace")),
                    "missed=" + chance.of(List.of("skip", "once")),
                    "timeout=" + chance.of(List.of("0", "10s")),
                    "suspended=" + chance.in(5),
                    "restart=" + chance.of(List.of("none", "on-failure"))));
            case 4 -> users.run(job);
            case 5 -> {
                if (users.hasService(job)) {
                    users.removeService(job);
                }
            }
            case 6, 7 -> injector.node();
            case 8, 9 -> injector.machine();
            case 10, 11, 12 -> injector.leader();
            case 13, 14 -> injector.clock();
            default -> injector.workload();
        }
    }

    private void set(String job, List<String> settings) {
        cluster.history().add("%s: %s", job, settings);
        List<String> mode = List.of(job.equals("sweep") ? "global-job" : "completions=2");
        UnaryOperator<ServiceSpec.Builder> wanted = spec -> Settings.set(Settings.set(spec, settings), mode);
        if (users.hasService(job)) {
            users.update(job, wanted);
        } else if (!users.hasRemains(job) && !JOB_RUNS.serviceIds(cluster.view()).contains(job)) {
            users.create(job, false, wanted);
        }
    }

    private void succeeds(String job) {
        set(job, List.of("every=3m", "image=finishing-last", "overlap=replace", "timeout=0", "suspended=false",
                "restart=any"));
        Timestamp before = JOB_RUNS.get(cluster.view(), job).getLastSuccess();
        for (int minutes = 0; JOB_RUNS.get(cluster.view(), job).getLastSuccess().equals(before); minutes++) {
            if (minutes == 10) {
                throw new BrokenRule("a periodic job succeeds again: " + JOB_RUNS.get(cluster.view(), job));
            }
            cluster.run(Duration.ofMinutes(1));
        }
    }
}
