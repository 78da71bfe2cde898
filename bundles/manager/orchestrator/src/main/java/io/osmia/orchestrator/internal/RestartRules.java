package io.osmia.orchestrator.internal;

import io.osmia.wire.ServiceDefaults;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;

/** Evaluates the restart policy of a task (rules 3.4.2 and 12.7). */
final class RestartRules {

    private final RestartHistory history;

    RestartRules(RestartHistory history) {
        this.history = history;
    }

    /** Whether the ended task is to be replaced. Only a task that ended by itself needs a remaining attempt. */
    boolean wants(Service service, Task task) {
        return conditionMet(service, task)
                && (!TaskStates.endedByItself(task) || attemptsLeft(SlotKey.of(service, task), task));
    }

    private static boolean conditionMet(Service service, Task task) {
        boolean complete = task.getStatus().getState() == TaskState.COMPLETE;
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
    static Duration delay(Task task) {
        RestartPolicy policy = task.getSpec().getRestart();
        return policy.hasDelay() ? Times.of(policy.getDelay()) : ServiceDefaults.RESTART_DELAY;
    }
}
