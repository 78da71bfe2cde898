package io.osmia.overview.internal;

import com.google.protobuf.Timestamp;
import io.osmia.api.notification.Problem;
import io.osmia.model.GoDuration;
import io.osmia.settings.ConvergenceRules;
import io.osmia.settings.Schedule;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.JobRun;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.TaskCounts;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The problems of a service, with their texts: at most one of its update, and one of its tasks. */
final class ServiceProblems {

    /** Problem: a task of an update or a rollback has failed. */
    static final String UPDATE_PAUSED = "update-paused";
    /** Problem: an update depends on a failed job. */
    static final String UPDATE_BLOCKED = "update-blocked";
    /** Problem: a canary or a preview has waited too long for its promotion. */
    static final String UPDATE_UNPROMOTED = "update-unpromoted";
    /** Problem: the cluster has rolled the last update back. */
    static final String ROLLED_BACK = "rolled-back";
    /** Problem: a job's task has failed, and no other has completed in its place. */
    static final String JOB_FAILED = "job-failed";
    /** Problem: the last run of a periodic job has failed or timed out. */
    static final String RUN_FAILED = "run-failed";
    /** Problem: tasks are missing after a failure, or are in a crash loop. */
    static final String TASKS_FAILING = "tasks-failing";
    /** Problem: tasks wait for a node or a dependency, or a step of a start takes too long. */
    static final String TASKS_WAITING = "tasks-waiting";
    /** Problem: tasks are kept on a node that is down. */
    static final String TASKS_LOST = "tasks-lost";

    /** A slot that fails twice within this time is in a crash loop. */
    private static final Duration LOOP = Duration.ofMinutes(5);

    /** The loop is over after twice the time between the failures, and at least after this time. */
    private static final Duration RECOVERY = Duration.ofSeconds(30);

    private static final Comparator<Task> BY_END =
            Comparator.comparing(ServiceProblems::end).thenComparing(Task::getId);

    /** @param patience how long a task may start, and an update may wait for its promotion */
    record Facts(View view, TaskIndex index, Instant now, Duration patience) {}

    private final Facts facts;
    private final Service service;
    private final String name;
    private final TaskIndex.OfService tasks;
    private final TaskCounts counts;

    ServiceProblems(Facts facts, Service service) {
        this.facts = facts;
        this.service = service;
        name = service.getSpec().getAnnotations().getName();
        tasks = facts.index().service(service.getId());
        counts = tasks.tally.counts();
    }

    List<Concern> all() {
        Optional<Concern> ofTasks =
                (ConvergenceRules.isJob(service) ? failedJob() : failing()).or(this::waiting).or(this::lost);
        return Stream.concat(ofUpdate().stream(), ofTasks.stream()).toList();
    }

    /** Whether the result can change without a change of the service or its tasks. */
    boolean isUnsettled() {
        return service.getUpdateStatus().getState() == UpdateStatus.UpdateState.UPDATING || !tasks.starting.isEmpty()
                || (!ConvergenceRules.isJob(service) && loopingSlots() > 0);
    }

    private Optional<Concern> ofUpdate() {
        return switch (service.getUpdateStatus().getState()) {
            case PAUSED -> failedUpdate(UPDATE_PAUSED, "The update is paused",
                    "Roll back, or update the service with a spec that works.", "rollback");
            case ROLLBACK_PAUSED -> failedUpdate(UPDATE_PAUSED, "The rollback is paused",
                    "Update the service with a spec that works.", "ps");
            // Only a rollback by a user keeps the withdrawn spec as the previous one (rule 3.6.6).
            case ROLLBACK_STARTED, ROLLBACK_COMPLETED -> service.hasPreviousSpec() ? Optional.empty()
                    : failedUpdate(ROLLED_BACK, "The update was rolled back",
                            "Deploy a version that works, or acknowledge this.", "history");
            case UPDATING -> blocked().or(this::unpromoted);
            case UNKNOWN, COMPLETED, UNRECOGNIZED -> Optional.empty();
        };
    }

    private Optional<Concern> failedUpdate(String code, String what, String step, String verb) {
        Optional<Task> failed = tasks.failures.values().stream()
                .filter(task -> task.getSpec().equals(service.getSpec().getTask()) != code.equals(ROLLED_BACK))
                .max(BY_END);
        String cause = what + ": " + failed.map(this::failure).orElse(service.getUpdateStatus().getMessage());
        return withTask(problem(code, counts.getRunning() == 0, cause).next(step, command(verb)), failed.orElse(null));
    }

    private Optional<Concern> blocked() {
        for (String dependency : ServiceSettings.DEPENDS_ON.find(service.getSpec()).orElse(List.of())) {
            if (facts.view().find(Table.SERVICES, By.name(dependency)).stream().filter(ConvergenceRules::isJob)
                    .anyMatch(job -> new ServiceProblems(facts, job).failedInThisRun().isPresent())) {
                return withTask(problem(UPDATE_BLOCKED, counts.getRunning() == 0,
                        "The update waits for the job " + dependency + ", which has failed.")
                        .next("Correct the job, or roll this service back.", "osmia service logs " + dependency), null);
            }
        }
        return Optional.empty();
    }

    private Optional<Concern> unpromoted() {
        StagedUpdate staged = RecordKind.STAGED_UPDATE.get(facts.view(), service.getId());
        if (UpdateCodes.of(service.getUpdateStatus()) != UpdateCode.PROMOTABLE || !staged.hasSince()
                || !isLongAgo(staged.getSince()) || ServiceSettings.PROMOTE_AFTER.find(service.getSpec()).isPresent()) {
            return Optional.empty();
        }
        return withTask(problem(UPDATE_UNPROMOTED, false, "The new tasks have waited for their promotion " + tooLong())
                .next("Promote the update, or roll it back.", command("promote")), null);
    }

    private Optional<Concern> failedJob() {
        Optional<Task> failed = failedInThisRun();
        if (!Schedule.isPeriodic(service.getSpec())) {
            return failed.flatMap(
                    task -> withLogs(problem(JOB_FAILED, true, "The job has not completed: " + failure(task)), task));
        }
        return lastRun().filter(run -> run.getResult() != JobRun.Result.SUCCEEDED)
                .map(run -> run.getResult() == JobRun.Result.TIMED_OUT ? "it was stopped at its time limit."
                        : failuresOf(run.getIteration()).max(BY_END).map(this::failure).orElse("its tasks are gone."))
                .or(() -> failed.map(this::failure))
                .flatMap(cause -> withTask(problem(RUN_FAILED, false, "The last run has not succeeded: " + cause)
                        .next("See its runs, and their output.", command("runs")), failed.orElse(null)));
    }

    private Optional<JobRun> lastRun() {
        return RecordKind.JOB_RUNS.get(facts.view(), service.getId()).getRunsList().reversed().stream()
                .filter(run -> run.hasEnded() && run.getResult() != JobRun.Result.REPLACED)
                .findFirst();
    }

    /** The latest failure in a slot that has not completed since. */
    private Optional<Task> failedInThisRun() {
        long iteration = service.getJobStatus().getJobIteration().getIndex();
        if (failuresOf(iteration).findAny().isEmpty()) {
            return Optional.empty();
        }
        Set<String> completed = facts.view().find(Table.TASKS, By.service(service.getId())).stream()
                .filter(task -> task.getJobIteration().getIndex() == iteration
                        && task.getStatus().getState() == TaskState.COMPLETE)
                .map(this::slot)
                .collect(Collectors.toSet());
        return failuresOf(iteration).filter(task -> !completed.contains(slot(task))).max(BY_END);
    }

    private Stream<Task> failuresOf(long iteration) {
        return tasks.failures.values().stream().filter(task -> task.getJobIteration().getIndex() == iteration);
    }

    /** A crash loop stays a problem in the moments in which its task runs. */
    private Optional<Concern> failing() {
        int desired = Summaries.desired(service.getSpec(), tasks.tally);
        long looping = Math.min(desired, loopingSlots());
        long steady = Math.min(counts.getRunning(), desired - looping);
        if (steady >= desired || (looping == 0 && !tasks.held.isEmpty())) {
            return Optional.empty();
        }
        return failuresOfThisSpec().max(BY_END).flatMap(task -> withLogs(problem(TASKS_FAILING, steady == 0,
                (looping > 0 ? "Crash loop: " : "") + steady + " of " + desired + " tasks run; " + failure(task)),
                task));
    }

    /** A failure before the last change of the spec does not explain why tasks are missing now. */
    private Stream<Task> failuresOfThisSpec() {
        return Stream.concat(tasks.failures.values().stream(), tasks.reaped.values().stream().flatMap(List::stream))
                .filter(task -> task.getSpecVersion().equals(service.getSpecVersion()));
    }

    private long loopingSlots() {
        Instant oldest = facts.now().minus(LOOP.multipliedBy(3));
        return failuresOfThisSpec().filter(task -> end(task).isAfter(oldest)).sorted(BY_END.reversed())
                .collect(Collectors.groupingBy(this::slot)).values().stream()
                .filter(slot -> slot.size() > 1 && isLoop(end(slot.get(1)), end(slot.get(0))))
                .count();
    }

    private boolean isLoop(Instant former, Instant last) {
        Duration between = Duration.between(former, last);
        return between.compareTo(LOOP) < 0
                && facts.now().isBefore(last.plus(Collections.max(List.of(RECOVERY, between.multipliedBy(2)))));
    }

    private Optional<Concern> waiting() {
        boolean critical = counts.getRunning() == 0;
        if (!tasks.held.isEmpty()) {
            Task task = tasks.held.firstEntry().getValue();
            String many = tasks.held.size() == 1 ? "1 task waits: " : tasks.held.size() + " tasks wait: ";
            return withTask(problem(TASKS_WAITING, critical, many + task.getStatus().getErr())
                    .next("See the reason for each node.", "osmia task why " + task.getId()), task);
        }
        return tasks.starting.values().stream().findFirst().filter(task -> isLongAgo(task.getMeta().getUpdatedAt()))
                .flatMap(task -> withTask(problem(TASKS_WAITING, critical,
                        Texts.name(task, facts.view()) + " has been " + task.getStatus().getState() + " " + tooLong())
                        .next("Look at its image, its health check and its node.",
                                "osmia task inspect " + task.getId()),
                        task));
    }

    private Optional<Concern> lost() {
        int lost = facts.index().lost(service);
        return lost == 0 ? Optional.empty()
                : withTask(problem(TASKS_LOST, lost == counts.getRunning(),
                        lost + " of " + counts.getRunning() + " tasks are on nodes that are down.")
                        .next("Start those nodes again, or remove them.", command("ps")), null);
    }

    private boolean isLongAgo(Timestamp time) {
        return Times.of(time).plus(facts.patience()).isBefore(facts.now());
    }

    private String tooLong() {
        return "for more than " + GoDuration.format(Times.of(facts.patience())) + ".";
    }

    private String slot(Task task) {
        return ConvergenceRules.needsNodes(service) ? task.getNodeId() : Long.toString(task.getSlot());
    }

    /** By the clock of the leader, if it has recorded that. */
    private static Instant end(Task task) {
        TaskStatus status = task.getStatus();
        return Times.of(status.hasAppliedAt() ? status.getAppliedAt() : status.getTimestamp());
    }

    private String failure(Task task) {
        return Texts.name(task, facts.view())
                + (TaskIndex.hasFailed(task) ? " has failed: " + task.getStatus().getErr()
                        : " has ended with exit code 0");
    }

    private String command(String verb) {
        return "osmia service " + verb + " " + name;
    }

    private Problem problem(String code, boolean critical, String cause) {
        return critical ? Problem.critical(code, "service", service.getId(), name, cause)
                : Problem.warning(code, "service", service.getId(), name, cause);
    }

    private Optional<Concern> withLogs(Problem problem, Task failed) {
        return withTask(problem.next("Read the output of the failed task.", command("logs")), failed);
    }

    private static Optional<Concern> withTask(Problem problem, @Nullable Task example) {
        return Optional
                .of(ProblemMessages.of(problem).toBuilder().setTaskId(example == null ? "" : example.getId()).build());
    }
}
