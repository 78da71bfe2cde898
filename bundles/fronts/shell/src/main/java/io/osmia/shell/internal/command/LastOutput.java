package io.osmia.shell.internal.command;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.osmia.client.LogGap;
import io.osmia.client.LogListener;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.ReadLogsRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

/** The end of a task's output, short enough for a report. A very long line arrives in many pieces. */
public final class LastOutput implements LogListener {

    private static final int LINES = 20;
    private static final int BYTES_PER_LINE = 1_000;

    private final Deque<String> lines = new ArrayDeque<>();
    private final List<String> gaps = new ArrayList<>();

    private LastOutput() {}

    /** Reads as the caller. Output that is missing or forbidden is a gap, and so is an engine that hangs for this time. */
    public static LastOutput read(OsmiaClient client, String taskId, Duration timeout) {
        LastOutput output = new LastOutput();
        ReadLogsRequest request = ReadLogsRequest.newBuilder().addTaskIds(taskId).setTail(LINES).build();
        try (Context.CancellableContext bounded =
                Context.current().withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS,
                        ForkJoinPool.commonPool())) {
            bounded.run(() -> client.readLogs(request, Instant.EPOCH, output));
        } catch (StatusRuntimeException e) {
            output.gaps.add(Failure.of(e).getMessage());
        }
        return output;
    }

    /** As the task wrote them, with any control characters. */
    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** Why output is missing. */
    public List<String> gaps() {
        return List.copyOf(gaps);
    }

    @Override
    public boolean line(LogLine line) {
        ByteString data = line.getData();
        lines.add(data.size() <= BYTES_PER_LINE ? data.toStringUtf8()
                : data.substring(0, BYTES_PER_LINE).toStringUtf8() + " [...]");
        if (lines.size() > LINES) {
            lines.remove();
        }
        return true;
    }

    @Override
    public void gap(LogGap gap) {
        gaps.add(gap instanceof LogGap.Reported(String reason) ? reason : "its node cannot be reached");
    }
}
