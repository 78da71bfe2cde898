package io.osmia.shell.internal.service.progress;

import io.osmia.settings.convergence.WaitingTasks;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.WaitingTask;
import io.osmia.wire.swarmkit.TaskState;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Prints the progress of a service and the reasons why tasks do not run. A line is only printed when it has changed. */
final class ServiceProgress {

    /** Limits the reasons that are printed for a large service. */
    private static final int SLOTS_AT_MOST = 20;

    /** Tells a user at a prompt that leaving is harmless. */
    static final String CTRL_C_HINT = "still trying; Ctrl-C stops waiting and leaves the service as it is";

    private final PrintStream err;
    private final String prefix;
    private final Map<String, String> reasons = new HashMap<>();
    private String summary = "";
    private String advice;

    /** @param advice printed once, after the first reason of a task that has yet to run; may be empty */
    ServiceProgress(PrintStream err, String prefix, String advice) {
        this.err = err;
        this.prefix = prefix;
        this.advice = advice;
    }

    /** @param running the line with the numbers of tasks */
    void show(String running, List<WaitingTask> waiting) {
        boolean isNew = !summary.equals(running);
        if (isNew) {
            summary = running;
            err.println(VisibleText.message(prefix + running));
        }
        for (WaitingTask task : waiting) {
            String slot = task.getName();
            if ((reasons.containsKey(slot) || reasons.size() < SLOTS_AT_MOST) && WaitingTasks.hasReason(task)) {
                // Compares without the state, which changes with each attempt while the reason stays the same.
                String reason = TaskReasons.of(task).replaceFirst("^[A-Za-z]+(: |, after one that failed: |, )", "");
                // Ids of tasks and ports of connections differ with each attempt.
                reason = reason.replaceAll("\\b[0-9a-z]{25}\\b|:\\d{4,5}\\b", "");
                if (!reason.equals(reasons.put(slot, reason))) {
                    isNew = true;
                    Words.print(err, "  " + VisibleText.message(slot) + ": ",
                            VisibleText.message(TaskReasons.of(task)));
                }
            }
        }
        if (!advice.isEmpty() && waiting.stream().anyMatch(task -> WaitingTasks.hasReason(task) && isToRun(task))) {
            Words.print(err, "  ", advice);
            advice = "";
        }
        if (isNew) {
            err.flush();
        }
    }

    /** A task that has ended may get no successor, and then "still trying" would be wrong. */
    private static boolean isToRun(WaitingTask task) {
        return task.getStateValue() < TaskState.RUNNING_VALUE;
    }
}
