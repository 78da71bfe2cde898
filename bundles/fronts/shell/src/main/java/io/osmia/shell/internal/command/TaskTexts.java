package io.osmia.shell.internal.command;

import io.osmia.model.Displacement;
import io.osmia.model.GoDuration;
import io.osmia.model.Restarts;
import io.osmia.model.StopCause;
import io.osmia.settings.UpdateTimes;
import io.osmia.shell.internal.text.Age;
import io.osmia.text.VisibleText;
import io.osmia.wire.Killed;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;

/** Texts about tasks that several commands share. */
public final class TaskTexts {

    private TaskTexts() {}

    /** The observed state and its age. */
    public static String lastState(Task task, Instant now) {
        String state = task.getStatus().getState().name();
        return task.getStatus().hasTimestamp()
                ? state + " " + Age.of(task.getStatus().getTimestamp(), now)
                : state;
    }

    /** The observed state with its age, the node and the error. */
    public static String state(Task task, NodeNames names, Instant now) {
        String why = why(task.getStatus().getErr());
        String node = task.getNodeId().isEmpty() ? "" : " on " + names.get(task.getNodeId());
        return lastState(task, now) + node + (why.isEmpty() ? "" : ", " + why);
    }

    /** Such as ", stopped by a rollback"; empty for a task that nobody is known to have stopped. */
    public static String stoppedBy(Task task) {
        return StopCause.external(task).map(cause -> ", stopped by " + cause.text()
                + Displacement.displacer(task).map(other -> ": " + VisibleText.line(other)).orElse("")).orElse("")
                + killed(task);
    }

    private static String killed(Task task) {
        return Killed.is(task.getStatus())
                ? ", killed after its stop_grace_period of "
                        + GoDuration.format(Times.of(UpdateTimes.gracePeriod(task.getSpec())))
                : "";
    }

    /** The number of restarts up to this task; empty for none. */
    public static String restarts(Task task) {
        return Restarts.of(task) == 0 ? "" : Integer.toString(Restarts.of(task));
    }

    /** The error of the task's status, or else to whom it gives way; empty without either. */
    public static String why(Task task) {
        String error = task.getStatus().getErr();
        return why(error.isEmpty() && StopCause.PREEMPTION.explains(task) ? Displacement.describe(task).orElse("")
                : error);
    }

    /** The error of a task's status, with advice where there is any, and safe for a terminal. */
    public static String why(String error) {
        return VisibleText.message(switch (error) {
            case "osmia/host does not support secrets", "osmia/host does not support configs" -> error
                    + " in plain mode; set 'mode = isolated' in conf/io.osmia.executor.process.cfg, and run the node as root";
            default -> error;
        });
    }
}
