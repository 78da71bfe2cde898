package io.osmia.orchestrator.periodic;

import static io.osmia.store.RecordKind.JOB_RUNS;
import io.osmia.orchestrator.JobIteration;
import io.osmia.settings.Schedule;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.JobRun;
import io.osmia.wire.osmia.JobRun.Result;
import io.osmia.wire.osmia.JobRuns;
import io.osmia.wire.osmia.JobRunsOrBuilder;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A periodic job inside one transaction (rules 3.3.9 to 3.3.11). The transaction that starts a run also moves the next due
 * time, so no leader can start a second run for it.
 */
public final class PeriodicJob {

    /** What became of a request for a run. */
    public enum Start {
        STARTED,
        QUEUED,
        SKIPPED
    }

    /** A run may start this late without counting as missed; a change of leader takes seconds. Smaller setbacks of the clock are waited out. */
    private static final Duration LATE = Duration.ofMinutes(1);

    /** A clock that is set back further was wrong before, so its due times come again. */
    private static final Duration LONGEST_SETBACK = Duration.ofDays(1);

    /** How many runs are kept, and how many due times without a run. */
    private static final int KEPT = 10;

    private final Tx tx;
    private final Schedule schedule;
    private final JobRuns.Builder record;
    private Service job;

    private PeriodicJob(Tx tx, Service job, Schedule schedule) {
        this.tx = tx;
        this.job = job;
        this.schedule = schedule;
        this.record = JOB_RUNS.get(tx, job.getId()).toBuilder().setServiceId(job.getId());
    }

    /** Empty if the service is gone or has no schedule. */
    public static Optional<PeriodicJob> of(Tx tx, String serviceId) {
        Service job = tx.get(Table.SERVICES, serviceId);
        return job == null
                ? Optional.empty()
                : Schedule.of(job.getSpec()).map(schedule -> new PeriodicJob(tx, job, schedule));
    }

    /** Whether the present iteration of a job may have tasks. False for a periodic job between its runs. */
    public static boolean isRunning(View view, Service job) {
        return !Schedule.isPeriodic(job.getSpec())
                || isRunning(JOB_RUNS.get(view, job.getId()).getRunsList(), job);
    }

    private static boolean isRunning(List<JobRun> runs, Service job) {
        // An iteration without a run began before the job got its schedule.
        return present(runs, job)
                .map(run -> run.getResult() == Result.RUNNING)
                .orElse(job.getJobStatus().hasLastExecution());
    }

    private static Optional<JobRun> present(List<JobRun> runs, Service job) {
        long iteration = job.getJobStatus().getJobIteration().getIndex();
        return runs.stream().filter(run -> run.hasStarted() && run.getIteration() == iteration).findFirst();
    }

    /** The wall clock time at which {@link #advance} has something to do for a service; empty for never. */
    public static Optional<Instant> nextAction(View view, String serviceId, Instant now) {
        Service job = view.get(Table.SERVICES, serviceId);
        JobRuns record = JOB_RUNS.get(view, serviceId);
        Schedule schedule = job == null ? null : Schedule.of(job.getSpec()).orElse(null);
        if (job == null || schedule == null) {
            return record.equals(JOB_RUNS.empty()) ? Optional.empty() : Optional.of(Instant.EPOCH);
        }
        if (!record.getSchedule().equals(schedule.identity()) || isFromTheFuture(record, schedule, now)) {
            return Optional.of(Instant.EPOCH);
        }
        Optional<Instant> due = record.hasNextDue() ? Optional.of(Times.of(record.getNextDue())) : Optional.empty();
        return Stream.concat(due.stream(), limit(job, schedule, record.getRunsList()).stream()).min(Instant::compareTo);
    }

    private static boolean isFromTheFuture(JobRunsOrBuilder record, Schedule schedule, Instant now) {
        return record.hasNextDue()
                && Times.of(record.getNextDue()).isAfter(schedule.times().next(now.plus(LATE)));
    }

    private static Optional<Instant> limit(Service job, Schedule schedule, List<JobRun> runs) {
        return present(runs, job)
                .filter(run -> run.getResult() == Result.RUNNING && schedule.timeout().isPositive())
                .map(run -> Times.of(run.getStarted()).plus(schedule.timeout()));
    }

    /** Does all that is due at the time of the transaction. A service that is gone or has no schedule loses its record. */
    public static void advance(Tx tx, String serviceId) {
        of(tx, serviceId).ifPresentOrElse(PeriodicJob::advance, () -> JOB_RUNS.remove(tx, serviceId));
    }

    private void advance() {
        Instant now = Times.of(tx.now());
        if (!record.getSchedule().equals(schedule.identity())) {
            begin();
        }
        if (isFromTheFuture(record, schedule, now)) {
            returnTo(now);
        }
        if (limit(job, schedule, record.getRunsList()).filter(limit -> !limit.isAfter(now)).isPresent()) {
            endAndStartQueued(Result.TIMED_OUT);
        }
        if (record.hasNextDue() && !Times.of(record.getNextDue()).isAfter(now)) {
            Instant first = Times.of(record.getNextDue());
            Instant last = schedule.times().latest(first, now);
            boolean runs = schedule.catchesUp() || !last.plus(LATE).isBefore(now);
            if ((!runs || last.isAfter(first)) && !hasRun(first)) {
                record.addRuns(JobRun.newBuilder().setDue(Times.of(first)).setResult(Result.MISSED));
            }
            if (runs && !hasRun(last)) {
                offer(JobRun.newBuilder().setDue(Times.of(last)));
            }
            record.setNextDue(Times.of(schedule.times().next(last)));
        }
        save();
    }

    /** Whether the due time had its run while the clock was ahead. */
    private boolean hasRun(Instant due) {
        return Stream.concat(record.getRunsList().stream().filter(JobRun::hasStarted), Stream.of(record.getQueued()))
                .anyMatch(run -> !run.getRequested() && Times.of(run.getDue()).equals(due));
    }

    /** The due times of a new or changed schedule count from the change, which may lie before this leader's term. */
    private void begin() {
        record.setSchedule(schedule.identity()).clearNextDue();
        if (schedule.suspended()) {
            record.clearQueued();
        } else {
            record.setNextDue(Times.of(schedule.times().next(Times.of(job.getMeta().getUpdatedAt()))));
        }
    }

    /** Also moves the times from which the time limit and problems count. */
    private void returnTo(Instant now) {
        record.setNextDue(Times.of(schedule.times().next(now)));
        if (Times.of(record.getLastSuccess()).isAfter(now)) {
            record.setLastSuccess(tx.now());
        }
        record.getRunsBuilderList().stream()
                .filter(run -> run.getResult() == Result.RUNNING && Times.of(run.getStarted()).isAfter(now))
                .forEach(run -> run.setStarted(tx.now()));
        record.getRunsBuilderList().stream()
                .filter(run -> run.hasStarted() && Times.of(run.getDue()).isAfter(now.plus(LONGEST_SETBACK)))
                .forEach(run -> run.setDue(tx.now()));
    }

    /** Starts a run outside of the schedule. */
    public Start request() {
        Start start = offer(JobRun.newBuilder().setDue(tx.now()).setRequested(true));
        save();
        return start;
    }

    /** Records the end of a run, unless it has ended or another one has begun. */
    public void end(long iteration, Result result) {
        if (iteration == job.getJobStatus().getJobIteration().getIndex() && isRunning(record.getRunsList(), job)) {
            if (present(record.getRunsList(), job).isEmpty()) {
                record.addRuns(started(JobRun.newBuilder().setRequested(true)));
            }
            endAndStartQueued(result);
            save();
        }
    }

    private Start offer(JobRun.Builder run) {
        if (!isRunning(record.getRunsList(), job) || schedule.overlap() == Schedule.Overlap.REPLACE) {
            close(Result.REPLACED);
            start(run);
            return Start.STARTED;
        }
        if (schedule.overlap() == Schedule.Overlap.QUEUE && !record.hasQueued()) {
            record.setQueued(run);
            return Start.QUEUED;
        }
        record.addRuns(run.setResult(Result.SKIPPED));
        return Start.SKIPPED;
    }

    private void endAndStartQueued(Result result) {
        close(result);
        if (record.hasQueued()) {
            start(record.getQueued().toBuilder());
            record.clearQueued();
        }
    }

    private void close(Result result) {
        for (JobRun.Builder run : record.getRunsBuilderList()) {
            if (run.getResult() == Result.RUNNING) {
                run.setResult(result).setEnded(tx.now());
                if (result == Result.SUCCEEDED) {
                    record.setLastSuccess(tx.now());
                }
            }
        }
    }

    private void start(JobRun.Builder run) {
        job = tx.update(Table.SERVICES, JobIteration.again(job, tx.now()));
        record.addRuns(started(run));
    }

    private JobRun.Builder started(JobRun.Builder run) {
        return run.setIteration(job.getJobStatus().getJobIteration().getIndex())
                .setStarted(job.getJobStatus().getLastExecution());
    }

    private void save() {
        List<JobRun> runs = new ArrayList<>(record.getRunsList());
        for (boolean started : List.of(true, false)) {
            List<JobRun> alike = runs.stream().filter(run -> run.hasStarted() == started).toList();
            alike.subList(0, Math.max(0, alike.size() - KEPT)).forEach(runs::remove);
        }
        JOB_RUNS.put(tx, job.getId(), record.clearRuns().addAllRuns(runs).build());
    }
}
