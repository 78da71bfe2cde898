package io.osmia.simulation;

import static io.osmia.store.RecordKind.JOB_RUNS;
import com.google.protobuf.Timestamp;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** Periodic jobs under random failures: {@link ScheduleRules} hold throughout, and afterwards each job succeeds again. */
final class RandomScheduleRun extends SeededRun {

    private static final List<String> JOBS = List.of("backup", "sweep");

    RandomScheduleRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        FaultInjector.NODES.forEach(users::join);
        cluster.run(Duration.ofSeconds(3));
        injector.begin();
        steps(5 + chance.below(20), 4, Duration.ofSeconds(60));
        injector.end();
        JOBS.stream().filter(users::hasService).forEach(this::succeeds);
    }

    @Override
    void step() {
        String job = chance.of(JOBS);
        switch (chance.below(16)) {
            case 0, 1, 2, 3 -> set(job, List.of(
                    "every=" + oneOf("7s", "30s", "2m"),
                    "image=" + oneOf("finishing-1", "finishing-2", "steady", "slow", "crashing", "broken"),
                    "overlap=" + oneOf("skip", "queue", "replace"),
                    "missed=" + oneOf("skip", "once"),
                    "timeout=" + oneOf("0", "10s"),
                    "suspended=" + chance.in(5),
                    "restart=" + oneOf("none", "on-failure")));
            case 4 -> users.attempt(() -> users.run(job));
            case 5 -> users.attempt(() -> users.removeService(job));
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
        } else if (!users.hasRemains(job) && !JOB_RUNS.keys(cluster.view()).contains(job)) {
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
