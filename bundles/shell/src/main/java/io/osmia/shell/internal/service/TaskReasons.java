package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.wire.TaskFacts;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Why tasks do not run. */
final class TaskReasons {

    private final Service service;
    private final Set<String> upToDate = new HashSet<>();
    private final Map<String, String> formerEnds = new HashMap<>();

    /** @param upToDate all tasks of the newest specification, those that have ended too, the newest of each slot first */
    TaskReasons(Service service, List<Task> upToDate) {
        this.service = service;
        for (Task task : upToDate) {
            this.upToDate.add(task.getId());
            if (!TaskFacts.isWanted(task)) {
                howItEnded(task).ifPresent(end -> formerEnds.putIfAbsent(name(task), end));
            }
        }
    }

    boolean isUpToDate(Task task) {
        return upToDate.contains(task.getId());
    }

    String name(Task task) {
        return TaskTexts.name(task, service);
    }

    /** The task's name, and in brackets its state and why it is in it. */
    String named(Task task) {
        return name(task) + " (" + of(task) + ")";
    }

    /** What is wrong with the task itself; else how the one before it ended, which it is to make good. */
    String of(Task task) {
        if (!isUpToDate(task)) {
            return "old specification" + behind(": ", TaskTexts.why(task));
        }
        String state = task.getStatus().getState().name();
        if (!TaskTexts.why(task).isEmpty()) {
            return state + ": " + TaskTexts.why(task);
        }
        return former(task)
                .map(ended -> state + ", after one that " + ended)
                .orElseGet(() -> state + behind(": ", task.getStatus().getMessage()));
    }

    /** Whether the task says so itself or the one before it did. */
    boolean isKnown(Task task) {
        return isUpToDate(task) && (!TaskTexts.why(task).isEmpty() || former(task).isPresent());
    }

    private Optional<String> former(Task task) {
        return TaskFacts.isWanted(task) ? Optional.ofNullable(formerEnds.get(name(task))) : Optional.empty();
    }

    /** Empty for one that was told to stop. */
    private static Optional<String> howItEnded(Task task) {
        TaskState state = task.getStatus().getState();
        return switch (state) {
            case FAILED, REJECTED -> Optional.of("failed" + behind(": ", TaskTexts.why(task)));
            case COMPLETE -> Optional.of("ended by itself");
            default -> Optional.empty();
        };
    }

    private static String behind(String separator, String text) {
        return text.isEmpty() ? "" : separator + text;
    }
}
