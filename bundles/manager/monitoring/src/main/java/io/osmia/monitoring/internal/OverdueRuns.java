package io.osmia.monitoring.internal;

import io.osmia.orchestrator.periodic.PeriodicJob;
import io.osmia.settings.Schedule;
import io.osmia.store.RecordKind;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.JobRun;
import io.osmia.wire.osmia.JobRuns;
import io.osmia.wire.swarmkit.Service;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out why a periodic job does not run as its schedule says. */
record OverdueRuns(Service job, Schedule schedule, JobRuns record, ServiceProblems.Facts facts) {

    private static final int REPLACED_IN_A_ROW = 3;

    static Optional<String> cause(ServiceProblems.Facts facts, Service job) {
        return Schedule.of(job.getSpec()).filter(schedule -> !schedule.suspended())
                .map(schedule -> new OverdueRuns(job, schedule, RecordKind.JOB_RUNS.get(facts.view(), job.getId()),
                        facts))
                .flatMap(runs -> runs.hanging().or(runs::alwaysReplaced).or(runs::notStarted));
    }

    /** Runs may overlap, so a run hangs only if it also takes twice as long as each recorded success. */
    private Optional<String> hanging() {
        if (schedule.timeout().isPositive() || !PeriodicJob.isRunning(facts.view(), job)) {
            return Optional.empty();
        }
        Instant start = Times.of(runs(JobRun.Result.RUNNING).map(JobRun::getStarted).findAny()
                .orElse(job.getJobStatus().getLastExecution()));
        boolean unusual = runs(JobRun.Result.SUCCEEDED).allMatch(run -> start
                .plus(Times.of(run.getStarted()).until(Times.of(run.getEnded())).multipliedBy(2))
                .isBefore(facts.now()));
        return when(unusual && isOverdue(schedule.times().next(start)),
                "The run of %s has not finished, and blocks the later runs.", start);
    }

    private Optional<String> alwaysReplaced() {
        long replaced = record.getRunsList().reversed().stream().filter(JobRun::hasEnded)
                .takeWhile(run -> run.getResult() == JobRun.Result.REPLACED).count();
        Instant since = Times.of(record.hasLastSuccess() ? record.getLastSuccess() : job.getMeta().getCreatedAt());
        return when(replaced >= REPLACED_IN_A_ROW && isOverdue(since),
                "No run has succeeded since %s: each run is replaced by the next before it finishes.", since);
    }

    private Optional<String> notStarted() {
        Instant due = record.hasNextDue() ? Times.of(record.getNextDue())
                : schedule.times().next(Times.of(job.getMeta().getUpdatedAt()));
        return when(isOverdue(due), "The run of %s has not started.", due);
    }

    private Stream<JobRun> runs(JobRun.Result result) {
        return record.getRunsList().stream().filter(run -> run.getResult() == result);
    }

    private boolean isOverdue(Instant due) {
        return due.isBefore(facts.now().minus(facts.patience()));
    }

    private static Optional<String> when(boolean holds, String text, Instant time) {
        return holds ? Optional.of(text.formatted(time.truncatedTo(ChronoUnit.SECONDS))) : Optional.empty();
    }
}
