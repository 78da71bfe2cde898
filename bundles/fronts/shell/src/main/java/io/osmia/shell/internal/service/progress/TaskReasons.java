package io.osmia.shell.internal.service.progress;

import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.osmia.WaitingTask;

/** Words why a task does not run. */
final class TaskReasons {

    private TaskReasons() {}

    /** The task's name, with its state and reason in brackets. */
    static String named(WaitingTask task) {
        return task.getName() + " (" + of(task) + ")";
    }

    /** The state with the task's own error, else with the end of its predecessor, else with its status message. */
    static String of(WaitingTask task) {
        String error = TaskTexts.why(task.getErr());
        if (task.getOutdated()) {
            return "old specification" + detail(error);
        }
        String state = word(task);
        if (!error.isEmpty()) {
            return state + detail(error);
        }
        return state + switch (task.getPreviousState()) {
            case FAILED, REJECTED -> ", after one that failed" + detail(TaskTexts.why(task.getPreviousErr()));
            case COMPLETE -> ", after one that exited";
            default -> detail(task.getMessage());
        };
    }

    /** The condition; the state if the condition is unknown, or to say how a task has ended. */
    private static String word(WaitingTask task) {
        return task.getCondition().isEmpty() || task.getCondition().equals(TaskCondition.ENDED.word())
                ? task.getState().name()
                : task.getCondition();
    }

    private static String detail(String text) {
        return text.isEmpty() ? "" : ": " + text;
    }
}
