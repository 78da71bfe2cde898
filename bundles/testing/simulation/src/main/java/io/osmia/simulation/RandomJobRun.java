package io.osmia.simulation;

import static io.osmia.simulation.Users.constraints;
import static io.osmia.simulation.Users.image;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.RestartPolicy.RestartCondition;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Like {@link RandomRun}, for jobs: {@link JobRules} hold throughout, and each job completes after the faults have
 * ended.
 */
final class RandomJobRun extends SeededRun {

    private static final List<String> JOBS = List.of("sum", "backup", "sweep");
    private static final List<String> IMAGES =
            List.of("finishing-1", "finishing-2", "steady", "slow", "crashing", "broken");

    RandomJobRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        FaultInjector.NODES.forEach(users::join);
        cluster.run(Duration.ofSeconds(3));
        injector.begin();
        steps(5 + chance.below(30), 4, Duration.ofSeconds(90));
        injector.end();
        runAll();
        Outcome.await(cluster);
        runAll();
        injector.once();
        Outcome.await(cluster);
    }

    @Override
    void step() {
        String job = chance.of(JOBS);
        switch (chance.below(20)) {
            case 0, 1, 2, 3, 4, 5 -> run(job);
            case 6 -> users.attempt(() -> users.removeService(job));
            case 7, 8, 9 -> injector.node();
            case 10, 11, 12 -> injector.machine();
            case 13 -> injector.label();
            case 14 -> injector.leader();
            case 15 -> injector.clock();
            default -> injector.workload();
        }
    }

    private void run(String job) {
        if (users.hasRemains(job)) {
            return;
        }
        String image = chance.of(IMAGES);
        long completions = chance.below(8);
        long concurrent = chance.below(4);
        RestartCondition condition = chance.of(
                List.of(RestartCondition.ANY, RestartCondition.ON_FAILURE, RestartCondition.NONE));
        long attempts = chance.below(3);
        List<String> where = chance.in(4) ? List.of("node.labels.colour==red") : List.of();
        cluster.history().add("%s: %d of %s, %d at once, restart %s, %d attempts, %s", job, completions, image,
                concurrent, condition, attempts, where);
        UnaryOperator<ServiceSpec.Builder> wanted = spec -> {
            spec.getTaskBuilder().getRestartBuilder().setCondition(condition).setMaxAttempts(attempts);
            return constraints(where).apply(image(image).apply(mode(job, spec, completions, concurrent)));
        };
        if (users.hasService(job)) {
            users.update(job, wanted);
        } else {
            users.create(job, false, wanted);
        }
    }

    private static ServiceSpec.Builder mode(String job, ServiceSpec.Builder spec, long completions, long concurrent) {
        if (job.equals("sweep")) {
            spec.getGlobalJobBuilder();
        } else {
            spec.getReplicatedJobBuilder().setTotalCompletions(completions).setMaxConcurrent(concurrent);
        }
        return spec;
    }

    /** Runs each job again, with a program that eventually succeeds. */
    private void runAll() {
        cluster.history().add("all jobs run again");
        cluster.view().find(Table.SERVICES, By.ALL).forEach(job -> users.update(
                job.getId(), image("finishing-last"), constraints(List.of()), RandomJobRun::untilItWorks));
        cluster.run(chance.millis(0, 30_000));
    }

    private static ServiceSpec.Builder untilItWorks(ServiceSpec.Builder spec) {
        spec.getTaskBuilder().clearRestart();
        if (spec.hasReplicatedJob()) {
            spec.getReplicatedJobBuilder()
                    .setMaxConcurrent(Math.max(1, spec.getReplicatedJob().getMaxConcurrent()));
        }
        return spec;
    }
}
