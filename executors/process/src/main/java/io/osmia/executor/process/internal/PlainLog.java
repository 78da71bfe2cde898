package io.osmia.executor.process.internal;

import io.osmia.api.executor.TaskOutput.OutputLine;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.api.executor.TaskOutput.Sink;
import io.osmia.executor.process.internal.OutputTimes.Mark;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the two output files of a plain process as one log, in the order of their {@link OutputTimes}. */
final class PlainLog implements TaskLog {

    /** Receives the lines of both streams, as {@link OutputReader.Lines} does those of one. */
    @FunctionalInterface
    private interface Lines {
        boolean take(boolean stderr, byte[] data, long end, boolean whole);

        default OutputReader.Lines of(boolean stderr) {
            return (data, end, whole) -> take(stderr, data, end, whole);
        }
    }

    /**
     * The output that exists at one moment.
     *
     * @param marksEnd the size of the file of marks
     * @param newest the last marks, which a full disk may not have taken
     */
    private record Extent(long marksEnd, List<Mark> newest) {}

    private static final int MARKS_PER_READ = 256;
    private static final String TRUNCATED = "osmia: earlier lines are missing: the task has overwritten its log,"
            + " as '>/dev/stderr' does; restart the task to prevent that";

    private final String taskId;
    private final OutputTimes times;
    private final Path timesFile;
    private final Path truncated;
    private final OutputRequest request;
    private final OutputPosition position;
    private final OutputReader out;
    private final OutputReader err;

    /** The offset of the next mark in its file. */
    private long nextMark;

    /** The mark that is being read. */
    private Mark mark = Mark.NONE;

    private boolean reportsTruncation;
    private boolean hasReportedTruncation;

    /** Limits the first drain after a search for the tail. */
    private @Nullable Extent tail;

    /** @param position is updated to the end of the delivered output */
    PlainLog(TaskFiles files, OutputTimes times, String taskId, OutputRequest request, OutputPosition position)
            throws IOException {
        this.taskId = taskId;
        this.times = times;
        this.timesFile = files.times(taskId);
        this.truncated = files.truncated(taskId);
        this.request = request;
        this.position = position;
        this.out = new OutputReader(files.output(taskId, false));
        this.err = new OutputReader(files.output(taskId, true));
        seek(position.of(false), position.of(true));
    }

    private Extent extent() throws IOException {
        try {
            List<Mark> newest = times.record(taskId);
            return new Extent(timesFile.toFile().length(), newest);
        } catch (NoSuchFileException e) {
            return new Extent(0, List.of()); // the task was removed
        }
    }

    private void seek(long stdout, long stderr) throws IOException {
        position.set(false, out.seek(stdout));
        position.set(true, err.seek(stderr));
        nextMark = 0;
    }

    /** Reads the last lines of each stream once, to count how many of them are among the last lines of both. */
    @Override
    public void seekTail(int count, boolean withUnfinished) throws IOException {
        Extent extent = extent();
        tail = extent;
        readMarks(extent, _ -> true);
        Mark end = mark;
        seek(out.startOfLast(count, end.stdout(), withUnfinished),
                err.startOfLast(count, end.stderr(), withUnfinished));
        Deque<Boolean> isStderr = new ArrayDeque<>();
        Lines counter = (stderr, _, _, whole) -> {
            if (whole) {
                isStderr.add(stderr);
            }
            if (isStderr.size() > count) {
                isStderr.remove();
            }
            return true;
        };
        read(extent, counter);
        if (withUnfinished) {
            flushTo(counter);
        }
        int errors = Collections.frequency(isStderr, true);
        seek(out.startOfLast(isStderr.size() - errors, end.stdout(), withUnfinished),
                err.startOfLast(errors, end.stderr(), withUnfinished));
    }

    @Override
    public boolean drain(Sink sink) throws IOException {
        Extent extent = tail != null ? tail : extent();
        tail = null;
        reportsTruncation = !hasReportedTruncation && request.after().isEmpty() && Files.exists(truncated);
        out.noticeTruncation();
        err.noticeTruncation();
        nextMark = extent.marksEnd() < nextMark ? 0 : nextMark;
        return read(extent, (stderr, data, end, _) -> deliver(sink, stderr, data, end));
    }

    @Override
    public void flush(Sink sink) {
        flushTo((stderr, data, end, _) -> deliver(sink, stderr, data, end));
    }

    private boolean deliver(Sink sink, boolean stderr, byte[] data, long end) {
        Instant time = mark.timeOf(stderr, end);
        long discarded = (stderr ? err : out).takeDiscarded();
        if (discarded > 0 && !sink.line(TaskLog.discarded(discarded, time, position))) {
            return false;
        }
        if (reportsTruncation && TaskLog.selects(request, time)) {
            reportsTruncation = false;
            hasReportedTruncation = true;
            if (!sink.line(
                    new OutputLine(true, TRUNCATED.getBytes(StandardCharsets.UTF_8), time, position.toString()))) {
                return false;
            }
        }
        position.set(stderr, end);
        return !TaskLog.selects(request, time) || sink.line(new OutputLine(stderr, data, time, position.toString()));
    }

    private boolean read(Extent extent, Lines lines) throws IOException {
        return readMarks(extent, next -> (!request.stdout() || out.readTo(next.stdout(), lines.of(false)))
                && (!request.stderr() || err.readTo(next.stderr(), lines.of(true))));
    }

    private void flushTo(Lines lines) {
        if (out.flush(lines.of(false))) {
            err.flush(lines.of(true));
        }
    }

    /** Receives a mark; returns false to stop. */
    @FunctionalInterface
    private interface Marks {
        boolean take(Mark next) throws IOException;
    }

    private boolean readMarks(Extent extent, Marks visitor) throws IOException {
        long end = extent.marksEnd();
        while (nextMark + Mark.BYTES <= end) {
            ByteBuffer stored = storedMarks(end);
            if (stored.remaining() < Mark.BYTES) {
                break;
            }
            for (; stored.remaining() >= Mark.BYTES; nextMark += Mark.BYTES) {
                if (!visit(Mark.read(stored), visitor)) {
                    return false;
                }
            }
        }
        for (Mark next : extent.newest()) {
            if (!visit(next, visitor)) {
                return false;
            }
        }
        return true;
    }

    private boolean visit(Mark next, Marks visitor) throws IOException {
        if (next.nanos() == 0) { // a hole
            return true;
        }
        mark = next;
        return visitor.take(next);
    }

    private ByteBuffer storedMarks(long end) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(timesFile.toFile(), "r")) {
            long head = OutputHead.of(timesFile);
            if (head <= end) {
                nextMark = Math.max(nextMark, Math.ceilDiv(head, Mark.BYTES) * Mark.BYTES);
            }
            byte[] bytes = new byte[Math.clamp(end - nextMark, 0, MARKS_PER_READ * Mark.BYTES)];
            file.seek(nextMark);
            return ByteBuffer.wrap(bytes, 0, Math.max(0, file.read(bytes)));
        }
    }

    @Override
    public void close() throws IOException {
        try (err) {
            out.close();
        }
    }
}
