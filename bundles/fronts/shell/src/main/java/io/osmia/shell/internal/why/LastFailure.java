package io.osmia.shell.internal.why;

import io.osmia.model.FirstFailure;
import io.osmia.model.Restarts;
import io.osmia.shell.internal.command.LastOutput;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The part of {@code task why} about the end of a task. In a crash loop, the name of a slot stands for the replacement of that task. */
record LastFailure(NodeConnection session, NodeNames nodes, List<Task> slot) {

    /** The engine that has the output may hang. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Prints nothing for a task that has neither ended by itself nor replaced such a task. */
    void print(Task task) {
        int restarts = Restarts.of(task);
        if (restarts > 0) {
            session.out().println();
            session.out().println("Restarts: " + restarts);
        }
        boolean hasEnded = task.getStatus().getState() == TaskState.FAILED || (restarts > 0 && hasRun(task));
        FirstFailure.of(task, slot).filter(first -> hasEnded || !previous(task).equals(Optional.of(first)))
                .ifPresent(first -> print("First failure: ", first));
        if (hasEnded) {
            FirstFailure.of(task, slot).ifPresent(_ -> session.out().println("This task: " + task.getId()));
            printOutput(task);
        } else if (restarts > 0) {
            previous(task).ifPresent(previous -> print("Previous task: ", previous));
        }
    }

    private static boolean hasRun(Task task) {
        return task.getStatus().getState() == TaskState.FAILED || task.getStatus().getState() == TaskState.COMPLETE;
    }

    /** The task whose end has caused the last restart, if the task history still has it. */
    private Optional<Task> previous(Task task) {
        Comparator<Task> byCreation = Comparator.comparing(other -> Times.of(other.getMeta().getCreatedAt()));
        return slot.stream()
                .filter(other -> Restarts.of(other) == Restarts.of(task) - 1 && byCreation.compare(other, task) <= 0)
                .max(byCreation);
    }

    private void print(String title, Task previous) {
        Words.print(session.out(), title,
                previous.getId() + ", " + TaskTexts.state(previous, nodes, session.now()));
        if (hasRun(previous)) {
            printOutput(previous);
        }
    }

    private void printOutput(Task task) {
        PrintStream out = session.out();
        out.println("Last output:");
        LastOutput output = LastOutput.read(session.client(), task.getId(), TIMEOUT);
        output.lines().forEach(line -> out.println("  " + VisibleText.outputLine(line)));
        output.gaps().forEach(reason -> out.println("  (not shown: " + VisibleText.line(reason) + ")"));
        if (output.lines().isEmpty() && output.gaps().isEmpty()) {
            out.println("  (none)");
        }
    }
}
