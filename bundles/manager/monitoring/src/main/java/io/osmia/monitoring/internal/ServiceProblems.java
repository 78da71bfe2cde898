package io.osmia.monitoring.internal;

import static io.osmia.monitoring.internal.ServiceProblem.JOB_FAILED;
import static io.osmia.monitoring.internal.ServiceProblem.ROLLED_BACK;
import static io.osmia.monitoring.internal.ServiceProblem.RUN_FAILED;
import static io.osmia.monitoring.internal.ServiceProblem.RUN_OVERDUE;
import static io.osmia.monitoring.internal.ServiceProblem.TASKS_FAILING;
import static io.osmia.monitoring.internal.ServiceProblem.TASKS_LOST;
import static io.osmia.monitoring.internal.ServiceProblem.TASKS_MISSING;
import static io.osmia.monitoring.internal.ServiceProblem.TASKS_NOT_STOPPING;
import static io.osmia.monitoring.internal.ServiceProblem.TASKS_UNOBSERVED;
import static io.osmia.monitoring.internal.ServiceProblem.TASKS_WAITING;
import static io.osmia.monitoring.internal.ServiceProblem.UPDATE_BLOCKED;
import static io.osmia.monitoring.internal.ServiceProblem.UPDATE_PAUSED;
import static io.osmia.monitoring.internal.ServiceProblem.UPDATE_STALLED;
import static io.osmia.monitoring.internal.ServiceProblem.UPDATE_UNPROMOTED;
import static io.osmia.monitoring.internal.TaskIndex.BY_END;
import com.google.protobuf.Timestamp;
import io.osmia.api.notification.Problem;
import io.osmia.availability.StopGate;
import io.osmia.availability.TaskConditions;
import io.osmia.model.GoDuration;
import io.osmia.model.Rebalance;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.orchestrator.StackHistory;
import io.osmia.orchestrator.TaskStates;
import io.osmia.roles.loops.Ticker;
import io.osmia.settings.ProbeLabels;
import io.osmia.settings.Schedule;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.UpdateTimes;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.PinnedTasks;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.Times;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.JobRun;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.TaskCounts;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The problems of a service, with their texts. A known cause makes a difference from the spec a problem at once; any other
 * difference becomes one after the patience.
 */
final class ServiceProblems {

    /** A slow crash loop is not critical during a restart of up to this time. */
    private static final Duration RESTART = Duration.ofMinutes(1);

    /** An update may leave a service without a running task for this time, whatever its start period. */
    private static final Duration UPDATE_OUTAGE = Duration.ofMinutes(2);

    /** @param suitableNodes the ids of the nodes that should have a task of a global service */
    record Facts(View view, TaskIndex index, DirtyCheck dirtyCheck, Function<Service, List<String>> suitableNodes,
            Instant now,
            Duration patience) {}

    private final Facts facts;
    private final Service service;
    private final String name;
    private final TaskIndex.OfService tasks;
    private final TaskCounts counts;
    private final Census census;
    private final CrashLoops loops;

    ServiceProblems(Facts facts, Service service) {
        this.facts = facts;
        this.service = service;
        name = service.getSpec().getAnnotations().getName();
        tasks = facts.index().service(service.getId());
        counts = tasks.tally.counts();
        census = Census.of(facts, service);
        loops = ConvergenceRules.isJob(service) ? CrashLoops.NONE : CrashLoops.of(service, tasks, facts.now());
    }

    boolean isShort() {
        return census.isShort();
    }

    boolean hasRunningTask() {
        return counts.getRunning() > 0;
    }

    /** False for a job, without replicas, and for a task that is meant to end and to be repeated. */
    boolean shouldRunNow() {
        boolean rests = TaskFacts.isRepeated(service.getSpec().getTask()) && !Census.isServer(service.getSpec());
        return census.wanted() > 0 && !ConvergenceRules.isJob(service) && !rests;
    }

    /** Whether a stopping task still uses its grace period. A server gets no traffic in that time, so it is down already. */
    boolean isFinishingWork() {
        return !Census.isServer(service.getSpec()) && tasks.stopping.values().stream()
                .anyMatch(task -> task.getStatus().getState() == TaskState.RUNNING && !Ticker
                        .hasPassed(UpdateTimes.gracePeriod(task.getSpec()), Times.of(task.getMeta().getUpdatedAt()),
                                facts.now()));
    }

    /**
     * @param shortSince since when {@link #isShort} has held
     * @param outageSince see {@link UpdateOutages}; null without an outage
     */
    List<Concern> all(Instant shortSince, @Nullable Instant outageSince) {
        Optional<Concern> ofTasks = unobserved().or(ConvergenceRules.isJob(service) ? this::failedJob : this::failing)
                .or(() -> outage(outageSince))
                .or(this::waiting).or(this::lost).or(() -> missing(shortSince)).or(this::slowLoop);
        ReadinessProblems readiness = new ReadinessProblems(facts, service);
        Optional<Concern> unready = readiness.unready();
        Optional<Concern> blocked = readiness.blocked();
        boolean explained = ofTasks.isPresent() || unready.isPresent() || blocked.isPresent();
        Optional<Concern> ofUpdate = ofUpdate().or(() -> explained ? Optional.empty() : stalled());
        return Stream.of(ofUpdate, ofTasks, unready, readiness.vacantRole(), blocked, overdue(), notStopping())
                .flatMap(Optional::stream)
                .toList();
    }

    /** Whether the result can change without a change of the service or its tasks. */
    boolean isUnsettled() {
        return ServiceProblem.ALL.stream().anyMatch(problem -> holds(problem.timing));
    }

    private boolean holds(ServiceProblem.Timing timing) {
        return switch (timing) {
            case AT_CHANGES -> false;
            case AFTER_FAILURES -> loops.latest() != null;
            case WHILE_UPDATING -> isUpdating();
            case WHILE_SHORT -> census.isShort();
            case WHILE_STARTING -> !tasks.starting.isEmpty();
            case WHILE_STOPPING -> !tasks.stopping.isEmpty();
            case WHILE_UNREADY -> !tasks.unready.isEmpty();
            case WHILE_GATED -> StopGate.limits(service.getSpec())
                    && (census.isShort() || !tasks.unready.isEmpty() || !facts.index().lost(service).isEmpty());
            case WITH_SCHEDULE -> Schedule.isPeriodic(service.getSpec());
            case WITH_ROLES -> !ProbeLabels.roles(service.getSpec().getTask()).isEmpty();
        };
    }

    boolean isUpdating() {
        UpdateStatus.UpdateState state = service.getUpdateStatus().getState();
        return state == UpdateStatus.UpdateState.UPDATING || state == UpdateStatus.UpdateState.ROLLBACK_STARTED;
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
                            "Deploy a version that works, or acknowledge this problem.", "history");
            case UPDATING -> blocked().or(this::unpromoted);
            case UNKNOWN, COMPLETED, UNRECOGNIZED -> Optional.empty();
        };
    }

    private Optional<Concern> failedUpdate(ServiceProblem code, String what, String step, String verb) {
        Optional<Task> failed = tasks.failures.values().stream()
                .filter(task -> task.getSpec().equals(service.getSpec().getTask()) != code.equals(ROLLED_BACK))
                .max(BY_END);
        String cause = what + ": " + failed.map(this::failure).orElse(service.getUpdateStatus().getMessage());
        // A rollback stays on the list during any later outage, which has a problem of its own.
        Problem problem =
                code.of(service, counts.getRunning() == 0 && !code.equals(ROLLED_BACK), cause).next(step,
                        command(verb));
        // Tasks that fail after a rollback have another spec, and so another cause.
        return withFailure(code.equals(ROLLED_BACK) ? problem : problem.afterFailureOf(name), failed.orElse(null));
    }

    /** A rebalance waits for no dependency (rule 3.17.2). */
    private Optional<Concern> blocked() {
        if (Rebalance.isUnderWay(service)) {
            return Optional.empty();
        }
        for (String dependency : ServiceSettings.DEPENDS_ON.find(service.getSpec()).orElse(List.of())) {
            if (facts.view().find(Table.SERVICES, By.name(dependency)).stream().filter(ConvergenceRules::isJob)
                    .anyMatch(job -> new ServiceProblems(facts, job).failedInThisRun().isPresent())) {
                return withTask(UPDATE_BLOCKED.of(service, counts.getRunning() == 0,
                        "The update waits for the job " + dependency + ", which has failed.")
                        .next("Correct the job, or roll this service back.", "osmia service logs " + dependency)
                        .afterFailureOf(dependency), null);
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
        return withTask(
                UPDATE_UNPROMOTED.of(service, false, "The new tasks have waited for their promotion " + tooLong())
                        .next("Promote the update, or roll it back.", command("promote")),
                null);
    }

    private Optional<Concern> stalled() {
        if (!isUpdating() || !isLongAgo(tasks.lastChange(service), updatePauses())) {
            return Optional.empty();
        }
        return withTask(
                UPDATE_STALLED.of(service, false, "No task has changed " + tooLong() + " The status of the update: "
                        + service.getUpdateStatus().getMessage())
                        .next("Check which tasks the update waits for.", command("ps")),
                null);
    }

    /** The longest time for which an update may do nothing on purpose. */
    private Duration updatePauses() {
        return new UpdateTimes(service.getSpec(), true).pauses()
                .plus(ServiceSettings.PROMOTE_AFTER.find(service.getSpec()).orElse(Duration.ZERO));
    }

    private Duration restartDelay() {
        return Times.of(service.getSpec().getTask().getRestart().getDelay());
    }

    /** A held task has a problem with a better text. */
    private Optional<Concern> overdue() {
        return OverdueRuns.cause(facts, service).filter(_ -> tasks.held.isEmpty())
                .flatMap(cause -> withTask(RUN_OVERDUE.of(service, false, cause)
                        .next("Check the job's runs; --schedule-timeout stops runs that hang.", command("runs")),
                        null));
    }

    /** An old migration may refuse the newer schema. */
    private Problem notCompleted(Task failed) {
        return StackHistory.wasTakenBack(facts.view(), service)
                ? ROLLED_BACK.of(service, false, "The job was rolled back, and has not completed: " + failure(failed))
                : JOB_FAILED.of(service, true, "The job has not completed: " + failure(failed));
    }

    private Optional<Concern> failedJob() {
        Optional<Task> failed = failedInThisRun();
        if (!Schedule.isPeriodic(service.getSpec())) {
            return failed.flatMap(task -> withNextStep(notCompleted(task), task));
        }
        return lastRun().filter(run -> run.getResult() != JobRun.Result.SUCCEEDED)
                .map(run -> run.getResult() == JobRun.Result.TIMED_OUT ? "it was stopped at its time limit."
                        : failuresOf(run.getIteration()).max(BY_END).map(this::failure).orElse("its tasks are gone."))
                .or(() -> failed.map(this::failure))
                .flatMap(cause -> withFailure(RUN_FAILED.of(service, false, "The last run has not succeeded: " + cause)
                        .next("Check the job's runs and their logs.", command("runs")), failed.orElse(null)));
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
        int desired = census.wanted();
        int looping = Math.min(desired, loops.fast());
        int steady = Math.min(counts.getRunning(), desired - looping);
        if (steady >= desired || census.fitsNoNode() || (looping == 0 && !tasks.held.isEmpty())) {
            return Optional.empty();
        }
        if (counts.getRunning() >= desired && loops.latest() instanceof Task task && hasServingPredecessor(task)) {
            return withNextStep(TASKS_FAILING.of(service, false,
                    "The old task keeps running, because its replacement fails; " + failure(task)), task);
        }
        if (looping == 0 && loops.latest() instanceof Task task && census.abandoned() == null
                && !Ticker.hasPassed(RESTART, TaskFacts.reported(task), facts.now())) {
            return slowLoop();
        }
        // A failure before the last change of the spec does not explain why tasks are missing now, unless it still holds its slot.
        return Stream.concat(Stream.ofNullable(loops.latest()),
                CrashLoops.failures(service, tasks).filter(
                        task -> task.getSpecVersion().equals(service.getSpecVersion()) || TaskFacts.isWanted(task)))
                .max(BY_END).flatMap(task -> withNextStep(TASKS_FAILING.of(service, steady == 0,
                        (looping > 0 ? "Crash loop: " : "") + steady + " of " + desired + " tasks run; "
                                + failure(task)),
                        task));
    }

    private boolean hasServingPredecessor(Task failed) {
        return facts.view().find(Table.TASKS, By.service(service.getId())).stream()
                .anyMatch(task -> slot(task).equals(slot(failed))
                        && TaskFacts.isRunning(task) && TaskStates.created(task).isBefore(TaskStates.created(failed)));
    }

    private Optional<Concern> slowLoop() {
        return Optional.ofNullable(loops.latest()).filter(_ -> loops.slow() > 0 && census.wanted() > 0)
                .flatMap(task -> withNextStep(TASKS_FAILING.of(service, false, "Tasks keep exiting; " + failure(task)),
                        task));
    }

    /** A known cause has a problem with a better text. */
    private Optional<Concern> outage(@Nullable Instant since) {
        if (since == null || !tasks.held.isEmpty() || census.fitsNoNode() || census.abandoned() != null
                || !Ticker.hasPassed(UPDATE_OUTAGE, since, facts.now())) {
            return Optional.empty();
        }
        String cause = "An update has stopped the service's last task, and none has run for more than "
                + GoDuration.format(Times.of(UPDATE_OUTAGE)) + ".";
        return withTask(TASKS_MISSING.of(service, true, cause)
                .next("Check the logs and the health check of the new task, or roll back.", command("logs")),
                tasks.starting.values().stream().findFirst().orElse(null));
    }

    private Optional<Concern> missing(Instant shortSince) {
        if (!census.isShort()) {
            return Optional.empty();
        }
        boolean critical = census.present() == 0;
        String count = census.present() + " of " + census.wanted() + " tasks run";
        if (census.fitsNoNode()) {
            return withTask(
                    TASKS_MISSING.of(service, critical, "No task runs: no ready and active node meets the constraints.")
                            .next("Compare the constraints with the nodes and their labels.", command("inspect")),
                    null);
        }
        if (census.abandoned() instanceof Task task) {
            return withFailure(TASKS_MISSING.of(service, critical,
                    count + "; the restart policy starts no new task after " + failure(task))
                    .next("Start the service again, with a restart policy that restarts it.",
                            command("update --restart-condition any")),
                    task);
        }
        // An update and repeated tasks may lack one task after the other for hours.
        boolean isRepeated =
                TaskFacts.isRepeated(service.getSpec().getTask()) || Census.isRepeatedWorker(service.getSpec());
        boolean lasting = (isUpdating() || isRepeated)
                ? isLongAgo(tasks.lastChange(service), updatePauses())
                : isLongAgo(shortSince, restartDelay());
        return lasting ? withTask(TASKS_MISSING.of(service, critical, count + ", " + tooLong())
                .next("Check the states of the service's tasks.", command("ps -a")), null) : Optional.empty();
    }

    /** A node that is not ready cannot report a stop, and has a problem of its own. */
    private Optional<Concern> notStopping() {
        return tasks.stopping.values().stream()
                .filter(task -> isLongAgo(Times.of(task.getMeta().getUpdatedAt()),
                        UpdateTimes.gracePeriod(task.getSpec()))
                        && facts.view().get(Table.NODES, task.getNodeId()) instanceof Node node
                        && node.getStatus().getState() == NodeStatus.State.READY)
                .findFirst()
                .flatMap(task -> withTask(TASKS_NOT_STOPPING.of(service, false,
                        Texts.name(task, facts.view()) + " has been stopping " + tooLong())
                        .next("Check the container engine and the log on the task's node.",
                                "osmia task inspect " + task.getId()),
                        task));
    }

    private Optional<Concern> waiting() {
        boolean critical = counts.getRunning() == 0;
        if (!tasks.held.isEmpty()) {
            Task task = tasks.held.firstEntry().getValue();
            String many = tasks.held.size() == 1 ? "1 task waits: " : tasks.held.size() + " tasks wait: ";
            return withTask(TASKS_WAITING.of(service, critical, many + task.getStatus().getErr())
                    .next("This command shows why each node was rejected.", "osmia task why " + task.getId()), task);
        }
        return tasks.starting.values().stream().findFirst().filter(task -> isLongAgo(task.getMeta().getUpdatedAt()))
                .flatMap(task -> withTask(TASKS_WAITING.of(service, critical,
                        Texts.name(task, facts.view()) + " has been " + task.getStatus().getState() + " " + tooLong())
                        .next("Check the task's image, health check and node.",
                                "osmia task inspect " + task.getId()),
                        task));
    }

    private Optional<Concern> unobserved() {
        if (tasks.unobserved.isEmpty()) {
            return Optional.empty();
        }
        Task task = tasks.unobserved.firstEntry().getValue();
        String others = tasks.unobserved.size() == 1 ? "" : " and " + (tasks.unobserved.size() - 1) + " more";
        String cause = "No executor monitors " + Texts.name(task, facts.view()) + others + ": "
                + task.getStatus().getErr();
        return withTask(TASKS_UNOBSERVED.of(service, counts.getRunning() == 0, cause).next(
                "Check the engine and the executor's settings, or roll the executor back.",
                "osmia plugin ls --node " + task.getNodeId()), task);
    }

    private Optional<Concern> lost() {
        Map<String, Integer> byNode = facts.index().lost(service);
        if (byNode.isEmpty()) {
            return Optional.empty();
        }
        int lost = byNode.values().stream().mapToInt(Integer::intValue).sum();
        String nodes = byNode.keySet().stream().flatMap(id -> Stream.ofNullable(facts.view().get(Table.NODES, id)))
                .map(Texts::name).sorted().collect(Collectors.joining(", "));
        String cause = lost + " of " + counts.getRunning() + " tasks are on nodes that are down: " + nodes + ".";
        String step = "Start those nodes again, or remove them.";
        Optional<Task> kept = facts.view().find(Table.TASKS, By.service(service.getId())).stream()
                .filter(task -> staysWithData(TaskConditions.of(facts.view(), task))).min(TaskFacts.BY_SLOT);
        if (kept.isPresent()) {
            cause += " They are not replaced, because their volumes are on those nodes. They get traffic as long as they are reachable.";
            step = "Start those nodes again. If a machine is permanently gone, "
                    + PinnedTasks.advice(facts.view(), kept.get());
        }
        return withTask(TASKS_LOST.of(service, lost == counts.getRunning(), cause).next(step, command("ps")), null);
    }

    private static boolean staysWithData(TaskCondition condition) {
        return switch (condition) {
            case KEPT, KEPT_IDLE -> true;
            case WAITING, STARTING, UNREADY, READY, STANDBY, UNCONFIRMED, LOST, EVICTED, WITHDRAWN, STOPPING, ENDED ->
                false;
        };
    }

    private boolean isLongAgo(Timestamp time) {
        return isLongAgo(Times.of(time), Duration.ZERO);
    }

    private boolean isLongAgo(Instant time, Duration allowed) {
        return Ticker.hasPassed(facts.patience().plus(allowed), time, facts.now());
    }

    private String tooLong() {
        return "for more than " + GoDuration.format(Times.of(facts.patience())) + ".";
    }

    private String slot(Task task) {
        return TaskIndex.slot(service, task);
    }

    private String failure(Task task) {
        return Texts.name(task, facts.view()) + " " + Texts.end(task);
    }

    private String command(String verb) {
        return "osmia service " + verb + " " + name;
    }

    private Optional<Concern> withNextStep(Problem problem, Task failed) {
        return withFailure(Rejections.byNode(failed)
                ? problem.next("The task has not run. Fix the service or the node according to the task's error.",
                        command("ps"))
                : problem.next("Read the logs of the failed task.", command("logs")), failed);
    }

    private Optional<Concern> withFailure(Problem problem, @Nullable Task failed) {
        return withTask(problem, failed).map(concern -> failed == null ? concern
                : concern.toBuilder().setFailure(TaskFailures.of(facts.view(), service, failed)).build());
    }

    static Optional<Concern> withTask(Problem problem, @Nullable Task example) {
        return Optional
                .of(ProblemMessages.of(problem).toBuilder().setTaskId(example == null ? "" : example.getId()).build());
    }
}
