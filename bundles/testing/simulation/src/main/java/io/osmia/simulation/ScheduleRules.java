package io.osmia.simulation;

import static io.osmia.simulation.Rules.require;
import static io.osmia.store.RecordKind.JOB_RUNS;
import io.osmia.settings.Schedule;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.JobRun;
import io.osmia.wire.osmia.JobRun.Result;
import io.osmia.wire.osmia.JobRuns;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Invariants of periodic jobs with {@code @every} (rules 3.3.7 to 3.3.11), checked after each commit. */
final class ScheduleRules {

    private ScheduleRules() {}

    static void look(Commit commit) {
        View before = commit.before();
        View after = commit.after();
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Resource resource) {
                JOB_RUNS.key(resource).map(id -> after.get(Table.SERVICES, id)).ifPresent(job -> recorded(
                        job, JOB_RUNS.get(before, job.getId()), JOB_RUNS.get(after, job.getId()),
                        Times.of(resource.getMeta().getUpdatedAt())));
            } else if (change.object() instanceof Service job && Schedule.isPeriodic(job.getSpec())
                    && change.former() instanceof Service former && !former.getJobStatus().equals(job.getJobStatus())) {
                long iteration = job.getJobStatus().getJobIteration().getIndex();
                require(JOB_RUNS.get(after, job.getId()).getRunsList().stream()
                        .anyMatch(run -> run.getIteration() == iteration),
                        "each iteration is a run", job);
            } else if (change.object() instanceof Task task && change.kind() == Change.Kind.CREATE) {
                Service job = after.get(Table.SERVICES, task.getServiceId());
                require(job == null || !Schedule.isPeriodic(job.getSpec())
                        || task.getJobIteration().getIndex() > 0,
                        "no task before the first run", task);
            }
        }
    }

    private static void recorded(Service job, JobRuns before, JobRuns after, Instant now) {
        List<JobRun> running = after.getRunsList().stream().filter(run -> run.getResult() == Result.RUNNING).toList();
        require(running.size() <= 1, "one run at a time", after);
        if (!before.getSchedule().equals(after.getSchedule()) || !before.hasNextDue()) {
            return;
        }
        Map<String, String> labels = job.getSpec().getAnnotations().getLabelsMap();
        List<JobRun> known = scheduled(before);
        List<JobRun> added = scheduled(after).stream()
                .filter(run -> known.stream().noneMatch(other -> other.getDue().equals(run.getDue())))
                .toList();
        Instant first = Times.of(before.getNextDue());
        Instant next = Times.of(after.getNextDue());
        if (next.isBefore(first) && first.isAfter(now.plusSeconds(60))) {
            require(added.stream().allMatch(run -> Times.of(run.getDue()).equals(now))
                    && after.getRunsCount() == before.getRunsCount() && next.isAfter(now),
                    "a schedule returns from the future without a run", after);
            return;
        }
        require(!next.isBefore(first), "no due time comes twice", after);
        if (next.equals(first)) {
            require(added.isEmpty(), "no run without a due time", after);
            return;
        }
        String schedule = labels.getOrDefault(ServiceSettings.SCHEDULE.key(), "");
        if (!schedule.startsWith("@every ")) {
            return;
        }
        Instant last = next.minus(Settings.time(schedule.replace("@every ", "")));
        require(!last.isAfter(now) && next.isAfter(now), "the last due time is taken, and no later one", after);
        boolean dropped =
                labels.getOrDefault(ServiceSettings.MISSED.key(), "").equals("skip")
                        && last.plusSeconds(60).isBefore(now);
        require(has(after, first, true) == (dropped || last.isAfter(first)), "missed due times are recorded", after);
        require(has(after, last, false) != dropped, "the last due time is not lost", after);
        if (added.stream().anyMatch(run -> run.getResult() == Result.SKIPPED)) {
            require(!running.isEmpty() && !labels.getOrDefault(ServiceSettings.OVERLAP.key(), "").equals("replace"),
                    "only another run causes a skip", after);
        }
    }

    private static boolean has(JobRuns record, Instant due, boolean missed) {
        return scheduled(record).stream()
                .anyMatch(run -> Times.of(run.getDue()).equals(due) && (run.getResult() == Result.MISSED) == missed);
    }

    private static List<JobRun> scheduled(JobRuns record) {
        return Stream.concat(record.getRunsList().stream(), Stream.of(record.getQueued()))
                .filter(run -> run.hasDue() && !run.getRequested())
                .toList();
    }
}
