package io.osmia.orchestrator.internal.start;

import io.osmia.model.ServiceDefaults;
import io.osmia.model.StopCause;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.Jobs;
import io.osmia.orchestrator.internal.task.Slot;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.settings.OneOffJobs;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Evaluates the restart policy of a task (rules 3.4.2 and 12.7). */
public final class RestartRules {

    private final RestartHistory history;

    public RestartRules(RestartHistory history) {
        this.history = history;
    }

    /** Whether the ended task is to be replaced. Only a task that ended by itself needs a remaining attempt. */
    public boolean wants(Service service, Task task) {
        return conditionMet(service, task)
                && (!TaskStates.spendsAttempt(task) || attemptsLeft(SlotKey.of(service, task), task));
    }

    private static boolean conditionMet(Service service, Task task) {
        boolean complete = task.getStatus().getState() == TaskState.COMPLETE;
        if (StopCause.PREEMPTION.explains(task) && !complete && !OneOffJobs.is(task.getSpec())) {
            return true; // rule 4.7.6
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

    private boolean attemptsLeft(SlotKey key, Task task) {
        RestartPolicy policy = task.getSpec().getRestart();
        long limit = policy.getMaxAttempts();
        if (limit == 0) {
            return true;
        }
        Duration window = Times.of(policy.getWindow());
        if (window.isZero()) {
            return Long.compareUnsigned(history.count(key, task), limit) < 0;
        }
        Instant ended = TaskStates.reported(task);
        return Long.compareUnsigned(history.count(key, task, ended.minus(window), ended), limit) < 0;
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
    public Optional<Slot> updatable(SlotKey key, List<Task> tasks, Service service) {
        List<Task> runnable = tasks.stream().filter(TaskStates::runnable).toList();
        if (!runnable.isEmpty()) {
            return Optional.of(new Slot(key, runnable));
        }
        return tasks.stream()
                .max(TaskStates.BY_CREATION)
                .filter(t -> !isRolledBack(service) || !TaskStates.created(t).isBefore(began(service)))
                .filter(t -> !TaskStates.desires(t, TaskState.REMOVE) && !wants(service, t))
                .map(t -> new Slot(key, List.of(t)));
    }

    private static boolean isRolledBack(Service service) {
        return service.getUpdateStatus().getState() == UpdateStatus.UpdateState.ROLLBACK_STARTED;
    }

    private static Instant began(Service service) {
        return Times.of(service.getUpdateStatus().getStartedAt());
    }
}
