package io.osmia.shell.internal.service.progress;

import io.osmia.client.OsmiaClient;
import io.osmia.shell.internal.command.LastOutput;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.ServiceConvergence;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Prints the last lines of a service's first failed task while a command waits. Thread-safe. */
public final class FailedOutput {

    /** The engine that has the output may hang. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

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
        print(state.getServiceName(), LastOutput.read(client, taskId, TIMEOUT).lines());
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
