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
public final class RandomJobRun {

    private static final List<String> JOBS = List.of("sum", "backup", "sweep");
    private static final List<String> IMAGES =
            List.of("finishing-1", "finishing-2", "steady", "slow", "crashing", "broken");

    private final SimulatedCluster cluster;
    private final Users users;
    private final FaultInjector injector;
    private final Chance chance;

    private RandomJobRun(long seed) {
        this.cluster = new SimulatedCluster(seed);
        this.users = new Users(cluster);
        this.injector = new FaultInjector(cluster, users);
        this.chance = cluster.chance();
    }

    /** @throws BrokenRun with the history, when a rule was broken */
    public static void of(long seed) {
        RandomJobRun run = new RandomJobRun(seed);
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
        for (int left = 5 + chance.below(30); left > 0; left--) {
            something();
            cluster.run(chance.in(4) ? chance.millis(5_000, 90_000) : chance.millis(0, 3_000));
        }
        injector.end();
        runAll();
        Outcome.await(cluster);
        runAll();
        injector.once();
        Outcome.await(cluster);
    }

    private void something() {
        String job = chance.of(JOBS);
        switch (chance.below(20)) {
            case 0, 1, 2, 3, 4, 5 -> run(job);
            case 6 -> remove(job);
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

    private void remove(String job) {
        if (users.hasService(job)) {
            cluster.history().add("%s is removed", job);
            users.removeService(job);
        }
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
