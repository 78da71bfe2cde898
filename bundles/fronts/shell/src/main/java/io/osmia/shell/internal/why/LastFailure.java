package io.osmia.shell.internal.why;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.osmia.client.LogGap;
import io.osmia.client.LogListener;
import io.osmia.model.FirstFailure;
import io.osmia.model.Restarts;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

/** The part of {@code task why} about the end of a task. In a crash loop, the name of a slot stands for the replacement of that task. */
record LastFailure(NodeConnection session, NodeNames nodes, List<Task> slot) {

    private static final int LINES = 20;

    /** The engine that has the output may hang. */
    private static final long TIMEOUT_SECONDS = 10;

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

    /** Reads as the caller. Output that is missing or forbidden does not fail the command. */
    private void printOutput(Task task) {
        session.out().println("Last output:");
        ReadLogsRequest request = ReadLogsRequest.newBuilder().addTaskIds(task.getId()).setTail(LINES).build();
        Lines lines = new Lines(session.out());
        try (Context.CancellableContext bounded =
                Context.current().withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS, ForkJoinPool.commonPool())) {
            bounded.run(() -> session.client().readLogs(request, Instant.EPOCH, lines));
            lines.finish();
        } catch (StatusRuntimeException e) {
            lines.missing(Failure.of(e).getMessage());
        }
    }

    private static final class Lines implements LogListener {

        private final PrintStream out;
        private boolean empty = true;

        Lines(PrintStream out) {
            this.out = out;
        }

        @Override
        public boolean line(LogLine line) {
            print(VisibleText.outputLine(line.getData().toStringUtf8()));
            return true;
        }

        @Override
        public void gap(LogGap gap) {
            missing(gap instanceof LogGap.Reported(String reason) ? reason : "its node cannot be reached");
        }

        void missing(String reason) {
            print("(not shown: " + VisibleText.line(reason) + ")");
        }

        void finish() {
            if (empty) {
                print("(none)");
            }
        }

        private void print(String text) {
            empty = false;
            out.println("  " + text);
        }
    }
}
