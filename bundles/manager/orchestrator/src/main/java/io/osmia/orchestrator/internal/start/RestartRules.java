package io.osmia.orchestrator.internal.start;

import com.google.protobuf.Timestamp;
import io.osmia.model.ServiceDefaults;
import io.osmia.model.StopCause;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.Jobs;
import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.orchestrator.internal.task.Slot;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.settings.OneOffJobs;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.osmia.TaskOriginOrBuilder;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Evaluates the restart policy of a task (rules 3.4.2 and 12.7). */
public final class RestartRules {

    private RestartRules() {}

    /**
     * Whether the ended task is to be replaced. Only a task that ended by itself needs a remaining attempt.
     *
     * @param slot all tasks of its slot
     */
    public static boolean wants(Service service, Task task, List<Task> slot) {
        return conditionMet(service, task) && (!TaskStates.spendsAttempt(task) || attemptsLeft(task, slot));
    }

    private static boolean conditionMet(Service service, Task task) {
        boolean complete = task.getStatus().getState() == TaskState.COMPLETE;
        if (StopCause.PREEMPTION.explains(task) && !complete && !OneOffJobs.is(task.getSpec())) {
            return true; // rule 4.7.6
        }
        if (StopCause.NODE_FAULT.explains(task)) {
            return true; // rule 3.9.1
        }
        if (!task.getSpec().hasRestart()) {
            return !(complete && Jobs.is(service));
        }
        return switch (task.getSpec().getRestart().getCondition()) {
            case ANY -> !(complete && Jobs.is(service));
            case ON_FAILURE -> !complete;
            case NONE, UNRECOGNIZED -> false;
        };
    }

    private static boolean attemptsLeft(Task task, List<Task> slot) {
        RestartPolicy policy = task.getSpec().getRestart();
        if (policy.getMaxAttempts() == 0) {
            return true;
        }
        TaskOrigin origin = attempts(task, slot).build();
        long used = Times.of(policy.getWindow()).isZero() ? origin.getAttempts() : inWindow(origin, task).size();
        return Long.compareUnsigned(used, policy.getMaxAttempts()) < 0;
    }

    private static List<Timestamp> inWindow(TaskOriginOrBuilder origin, Task ended) {
        Instant end = TaskFacts.reported(ended);
        Instant start = end.minus(Times.of(ended.getSpec().getRestart().getWindow()));
        return origin.getAttemptTimesList().stream()
                .filter(time -> Times.of(time).isAfter(start) && Times.of(time).isBefore(end)).toList();
    }

    /** An origin with only the attempts that a replacement inherits. A new spec version begins a new count (rule 3.4.3). */
    public static TaskOrigin.Builder attemptsAfter(Task old, Service version, List<Task> slot) {
        RestartPolicy policy = version.getSpec().getTask().getRestart();
        if (policy.getMaxAttempts() == 0) {
            return TaskOrigin.newBuilder();
        }
        boolean continues = old.hasJobIteration() || old.getSpecVersion().equals(version.getSpecVersion());
        TaskOrigin.Builder next = continues ? attempts(old, slot) : TaskOrigin.newBuilder();
        if (TaskStates.spendsAttempt(old)) {
            List<Timestamp> recent = inWindow(next, old);
            next.setAttempts(next.getAttempts() + 1).clearAttemptTimes();
            if (!Times.of(policy.getWindow()).isZero()) {
                next.addAllAttemptTimes(recent).addAttemptTimes(Times.of(TaskFacts.reported(old)));
            }
        }
        return next;
    }

    /** An origin with only the restarts up to this task. Without a stored one, they are counted in the slot's history. */
    public static TaskOrigin.Builder attempts(Task task, List<Task> slot) {
        TaskOrigin.Builder counted = TaskOrigin.newBuilder();
        if (Origins.stored(task).orElse(null) instanceof TaskOrigin stored) {
            return counted.setAttempts(stored.getAttempts()).addAllAttemptTimes(stored.getAttemptTimesList());
        }
        if (task.getSpec().getRestart().getMaxAttempts() != 0) {
            slot.stream().filter(other -> TaskStates.BY_CREATION.compare(other, task) < 0)
                    .sorted(TaskStates.BY_CREATION.reversed()).takeWhile(other -> version(other).equals(version(task)))
                    .filter(TaskStates::spendsAttempt)
                    .forEach(other -> counted.addAttemptTimes(Times.of(TaskFacts.reported(other))));
        }
        return counted.setAttempts(counted.getAttemptTimesCount());
    }

    /** Jobs count by their iteration, since a rollback brings a former spec version back. */
    private static Version version(Task task) {
        return task.hasJobIteration() ? task.getJobIteration() : task.getSpecVersion();
    }

    /** How long a replacement waits (rules 3.4.4 and 12.7: 5 s when the policy names none). */
    public static Duration delay(Task task) {
        RestartPolicy policy = task.getSpec().getRestart();
        return policy.hasDelay() ? Times.of(policy.getDelay()) : ServiceDefaults.RESTART_DELAY;
    }

    /**
     * The current tasks of a slot: those meant to run, or else the newest one if its restart policy does not restart
     * it, so that it is only replaced when the spec changes (rule 3.1.1). Empty when the slot is dead. A slot that was
     * scaled away is dead whatever its policy says, and so is an ended one from before the start of a rollback.
     */
    public static Optional<Slot> updatable(SlotKey key, List<Task> tasks, Service service) {
        List<Task> runnable = tasks.stream().filter(TaskStates::runnable).toList();
        if (!runnable.isEmpty()) {
            return Optional.of(new Slot(key, runnable));
        }
        return tasks.stream()
                .max(TaskStates.BY_CREATION)
                .filter(t -> !isRolledBack(service) || !TaskStates.created(t).isBefore(began(service)))
                .filter(t -> !TaskStates.desires(t, TaskState.REMOVE) && !wants(service, t, tasks))
                .map(t -> new Slot(key, List.of(t)));
    }

    private static boolean isRolledBack(Service service) {
        return service.getUpdateStatus().getState() == UpdateStatus.UpdateState.ROLLBACK_STARTED;
    }

    private static Instant began(Service service) {
        return Times.of(service.getUpdateStatus().getStartedAt());
    }
}
