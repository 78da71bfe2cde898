package io.osmia.executor.process.internal;

import io.osmia.api.executor.TaskOutput.OutputLine;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.api.executor.TaskOutput.Sink;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;

/** The output of one task, open for reading. */
interface TaskLog extends Closeable {

    /**
     * Continues with this number of last lines of the requested streams. The next {@link #drain} ends with them.
     *
     * @param withUnfinished whether an unfinished last line counts too
     */
    void seekTail(int count, boolean withUnfinished) throws IOException;

    /**
     * Delivers the complete lines that exist at the call, however fast the task writes more.
     *
     * @return false when the sink has returned false
     */
    boolean drain(Sink sink) throws IOException;

    /** Delivers the unfinished last lines. */
    void flush(Sink sink);

    static boolean selects(OutputRequest request, Instant time) {
        return !time.isBefore(request.since()) && !time.isAfter(request.until());
    }

    /** The line that stands for output which {@link OutputLimit} has freed before the reader got to it. */
    static OutputLine discarded(long bytes, Instant time, OutputPosition position) {
        String text = "osmia: " + bytes + " bytes are missing here: the task writes faster than its log is read";
        return new OutputLine(true, text.getBytes(StandardCharsets.UTF_8), time, position.toString());
    }

    /** Puts a line before the first one if {@link OutputLimit} has freed the beginning of the log. */
    static Sink reportingDeleted(TaskFiles files, String taskId, Sink sink) throws IOException {
        long bytes = OutputHead.of(files.output(taskId, false)) + OutputHead.of(files.output(taskId, true))
                + OutputHead.of(files.log(taskId));
        String text = "osmia: the first " + bytes + " bytes of this log were deleted, since it exceeded log.max.bytes";
        AtomicBoolean isDue = new AtomicBoolean(bytes > 0);
        return line -> (!isDue.getAndSet(false) || sink.line(new OutputLine(true,
                text.getBytes(StandardCharsets.UTF_8), line.at(), new OutputPosition().toString())))
                && sink.line(line);
    }
}
