package io.osmia.shell.internal.command;

import io.osmia.shell.internal.text.Age;
import io.osmia.text.VisibleText;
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

    /** The error of the task's status; empty if it has none. */
    public static String why(Task task) {
        return why(task.getStatus().getErr());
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
