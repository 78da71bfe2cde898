package io.osmia.executor.process.internal;

import io.osmia.api.executor.TaskOutput.OutputLine;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.api.executor.TaskOutput.Sink;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Reads the output of an isolated task as written by conmon: one file for both streams, with lines {@code TIME
 * stdout|stderr P|F TEXT}. P marks a partial line that the next entry continues. The beginning of the file may become a
 * hole while it is read.
 */
final class ContainerLog implements TaskLog {

    private static final int BLOCK = 64 * 1024;

    /** Longer lines are delivered in pieces. */
    private static final int LONGEST = 64 * 1024;

    /** Length of {@code stdout P }. */
    private static final int TAGS = 9;

    private final Path path;
    private final OutputRequest request;
    private final OutputPosition position;
    private final Stream out = new Stream();
    private final Stream err = new Stream();
    private final byte[] block = new byte[BLOCK];
    private final ByteArrayOutputStream entry = new ByteArrayOutputStream();
    private final RandomAccessFile file;

    /** Start of the current entry. */
    private long at;

    /** The bytes that became a hole before they were read, and that no line has reported yet. */
    private long discarded;

    /** Limits the first drain after a search for the tail. */
    private long tailEnd = Long.MAX_VALUE;

    /** One of the two streams, with the beginning of its unfinished line. */
    private static final class Stream {
        final ByteArrayOutputStream line = new ByteArrayOutputStream();
        long begins;
        Instant time = Instant.EPOCH;
    }

    /**
     * @param position is updated to the end of the delivered output
     */
    ContainerLog(Path path, OutputRequest request, OutputPosition position) throws IOException {
        this.path = path;
        this.request = request;
        this.position = position;
        if (!Files.exists(path)) {
            // Creates the file; conmon appends to it.
            Files.write(path, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        this.file = new RandomAccessFile(path.toFile(), "r");
        seekPosition();
    }

    private void seekPosition() throws IOException {
        long head = OutputHead.of(path);
        seek(Math.max(head <= file.length() ? head : 0, Math.min(position.of(false), position.of(true))));
    }

    private void seek(long offset) throws IOException {
        file.seek(offset);
        at = offset;
        entry.reset();
    }

    /** Reads ever longer ends of the file. Each stream may begin and end with an incomplete line there, so four more are needed. */
    @Override
    public void seekTail(int count, boolean withUnfinished) throws IOException {
        long end = file.length();
        tailEnd = end;
        long head = Math.min(OutputHead.of(path), end);
        long start = end;
        long size = BLOCK;
        while (!findTail(count, start, end, start == head, withUnfinished) && start > head) {
            start = Math.max(head, end - size);
            size *= 4;
        }
        discarded = 0;
        seekPosition();
    }

    /**
     * Sets the position to the last lines of this part of the file, and returns whether it has them all.
     *
     * @param aligned whether the part begins with an entry
     */
    private boolean findTail(int count, long start, long end, boolean aligned, boolean withUnfinished)
            throws IOException {
        record Line(boolean stderr, long begin) {}
        Deque<Line> last = new ArrayDeque<>();
        long[] partial = {-1, -1};
        long[] found = {0};
        seek(start);
        eachEntry(end, (begin, bytes) -> {
            if (begin == start && !aligned) {
                return true;
            }
            int stream = isStderr(bytes) ? 1 : 0;
            if (partial[stream] < 0 && (stream == 1 ? request.stderr() : request.stdout())) {
                partial[stream] = begin;
                found[0]++;
                last.addLast(new Line(stream == 1, begin));
                if (last.size() > count + 2L) {
                    last.removeFirst();
                }
            }
            if (isWhole(bytes)) {
                partial[stream] = -1;
            }
            return true;
        });
        long unfinished = withUnfinished ? 0 : Arrays.stream(partial).filter(begin -> begin >= 0).count();
        while (last.size() > count + unfinished) {
            last.removeFirst();
        }
        position.set(false, at);
        position.set(true, at);
        last.reversed().forEach(line -> position.set(line.stderr(), line.begin()));
        return found[0] >= count + 4L;
    }

    /** Receives the position of an entry; returns false to stop. */
    private interface Entries {
        boolean take(long begin, byte[] bytes);
    }

    /** Visits every complete entry from here to this offset; false when the visitor has stopped. */
    private boolean eachEntry(long end, Entries entries) throws IOException {
        while (true) {
            int size = file.read(block, 0, Math.clamp(end - file.getFilePointer(), 0, BLOCK));
            if (size <= 0) {
                return true;
            }
            if (skippedHole(size)) {
                continue;
            }
            for (int i = 0; i < size; i++) {
                if (block[i] != '\n') {
                    entry.write(block[i]);
                    continue;
                }
                byte[] bytes = entry.toByteArray();
                long begin = at;
                at += bytes.length + 1;
                entry.reset();
                if (!entries.take(begin, bytes)) {
                    return false;
                }
            }
        }
    }

    /**
     * Zeros may be the remains of entries that were discarded. Reading then continues with the first remaining entry.
     */
    private boolean skippedHole(int size) throws IOException {
        for (int i = 0; i < size; i++) {
            if (block[i] == 0) {
                long head = OutputHead.of(path);
                if (head > file.getFilePointer() - size && head <= file.length()) {
                    discarded += head - at;
                    seek(head);
                    return true;
                }
                return false;
            }
        }
        return false;
    }

    @Override
    public boolean drain(Sink sink) throws IOException {
        boolean more = eachEntry(Math.min(file.length(), tailEnd), (begin, bytes) -> take(begin, bytes, sink));
        tailEnd = Long.MAX_VALUE;
        return more;
    }

    @Override
    public void flush(Sink sink) {
        if (flush(out, false, sink)) {
            flush(err, true, sink);
        }
    }

    private boolean flush(Stream stream, boolean stderr, Sink sink) {
        return stream.line.size() == 0 || emit(stream, stderr, sink);
    }

    private boolean take(long begin, byte[] bytes, Sink sink) {
        @Nullable Integer text = text(bytes);
        boolean stderr = isStderr(bytes);
        Stream stream = stderr ? err : out;
        if (text == null || begin < position.of(stderr)) {
            return true;
        }
        if (discarded > 0 && !sink.line(TaskLog.discarded(discarded, time(bytes), position))) {
            return false;
        }
        discarded = 0;
        if (stream.line.size() == 0) {
            stream.begins = begin;
            stream.time = time(bytes);
        }
        stream.line.write(bytes, text, bytes.length - text);
        return (!isWhole(bytes) && stream.line.size() < LONGEST) || emit(stream, stderr, sink);
    }

    private boolean emit(Stream stream, boolean stderr, Sink sink) {
        byte[] line = stream.line.toByteArray();
        stream.line.reset();
        position.set(stderr, at);
        Stream other = stderr ? out : err;
        // If the other stream has an unfinished line, its position must stay at the start of that line, so that a later
        // reader gets all of it.
        position.set(!stderr, Math.max(position.of(!stderr), other.line.size() == 0 ? at : other.begins));
        boolean wanted = stderr ? request.stderr() : request.stdout();
        if (!wanted || !TaskLog.selects(request, stream.time)) {
            return true;
        }
        return sink.line(new OutputLine(stderr, line, stream.time, position.toString()));
    }

    /** Offset of the text; null when this is not an entry. */
    private static @Nullable Integer text(byte[] bytes) {
        int space = indexOfSpace(bytes);
        return space < 0 || bytes.length < space + 1 + TAGS ? null : space + 1 + TAGS;
    }

    private static int indexOfSpace(byte[] bytes) {
        for (int i = 0; i < Math.min(bytes.length, 40); i++) {
            if (bytes[i] == ' ') {
                return i;
            }
        }
        return -1;
    }

    private static boolean isStderr(byte[] bytes) {
        int space = indexOfSpace(bytes);
        // the fourth letter distinguishes stdout and stderr
        return space >= 0 && bytes.length > space + 4 && bytes[space + 4] == 'e';
    }

    private static boolean isWhole(byte[] bytes) {
        int space = indexOfSpace(bytes);
        return space >= 0 && bytes.length > space + 8 && bytes[space + 8] == 'F';
    }

    private static Instant time(byte[] bytes) {
        try {
            String text = new String(Arrays.copyOf(bytes, indexOfSpace(bytes)), StandardCharsets.US_ASCII);
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            return Instant.EPOCH;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
