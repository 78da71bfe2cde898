package io.osmia.shell.internal.service.progress;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.osmia.ServiceConvergence;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Prints the last lines of a service's first failed task while a command waits. Thread-safe. */
public final class FailedOutput {

    private static final int LINES = 20;
    /** The engine that has the output may hang. */
    private static final long TIMEOUT_SECONDS = 3;

    private final OsmiaClient client;
    private final PrintStream out;
    private volatile String lastTaskId = "";
    private final AtomicBoolean printed = new AtomicBoolean();

    public FailedOutput(OsmiaClient client, PrintStream out) {
        this.client = client;
        this.out = out;
    }

    /** Output that is missing or forbidden does not fail the command. */
    void show(ServiceConvergence state) {
        String taskId = state.getFailedTaskId();
        if (printed.get() || taskId.isEmpty() || taskId.equals(lastTaskId)) {
            return;
        }
        lastTaskId = taskId;
        List<String> lines = new ArrayList<>();
        try (Context.CancellableContext bounded =
                Context.current().withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS, ForkJoinPool.commonPool())) {
            bounded.run(() -> client.readLogs(ReadLogsRequest.newBuilder().addTaskIds(taskId).setTail(LINES).build(),
                    Instant.EPOCH, line -> lines.add(line.getData().toStringUtf8())));
        } catch (StatusRuntimeException e) {
            // The next failure is another chance.
        }
        print(state.getServiceName(), lines);
    }

    /** Does nothing without lines, or after the first time. */
    public void print(String service, List<String> lines) {
        if (!lines.isEmpty() && !printed.getAndSet(true)) {
            out.print(lines.stream().map(line -> "  | " + VisibleText.outputLine(line) + "\n").collect(
                    Collectors.joining("", "last output of the failed task of " + VisibleText.line(service) + ":\n",
                            "")));
            out.flush();
        }
    }
}
