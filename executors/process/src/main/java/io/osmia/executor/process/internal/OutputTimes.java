package io.osmia.executor.process.internal;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The times of a plain process's output. Its supervisor only copies the two streams to their files. The
 * node appends a {@link Mark} to a third file whenever one of them has grown. Thread-safe.
 */
final class OutputTimes {

    /**
     * The sizes that the two files had at a time. Each mark advances one of them, and is later than its predecessor by at least a
     * nanosecond for each byte, so each line gets a time of its own.
     *
     * @param nanos since the epoch
     */
    record Mark(long nanos, long stdout, long stderr) {

        static final int BYTES = 3 * Long.BYTES;
        static final Mark NONE = new Mark(0, 0, 0);

        static Mark read(ByteBuffer bytes) {
            return new Mark(bytes.getLong(), bytes.getLong(), bytes.getLong());
        }

        long size(boolean ofStderr) {
            return ofStderr ? stderr : stdout;
        }

        /** The time of the line that ends at this offset. */
        Instant timeOf(boolean ofStderr, long end) {
            return Instant.ofEpochSecond(0, nanos - (size(ofStderr) - end));
        }
    }

    /** An output file at present. */
    private record Observed(boolean stderr, long size, Instant modified) {}

    private static final Logger LOG = LoggerFactory.getLogger(OutputTimes.class);

    /** The kernel sets modification times from a clock that may be behind by this much. */
    private static final Duration KERNEL_TICK = Duration.ofMillis(10);

    private final TaskFiles files;

    OutputTimes(TaskFiles files) {
        this.files = files;
    }

    /** Adds marks for new output, and returns them. On a full disk they are only returned. */
    synchronized List<Mark> record(String taskId) throws IOException {
        List<Observed> outputs = Stream.of(observe(taskId, false), observe(taskId, true))
                .sorted(Comparator.comparing(Observed::modified)).toList();
        List<Mark> marks = new ArrayList<>();
        Path path = files.times(taskId);
        long end = path.toFile().length() / Mark.BYTES * Mark.BYTES;
        Mark last = end == 0 ? Mark.NONE : read(path, end - Mark.BYTES);
        for (Observed output : outputs) {
            if (output.size() < last.size(output.stderr())) {
                noteTruncation(taskId);
                last = new Mark(last.nanos(), 0, 0);
                end = 0;
            }
        }
        for (Observed output : outputs) {
            if (output.size() > last.size(output.stderr())) {
                last = after(last, output);
                marks.add(last);
            }
        }
        if (!marks.isEmpty()) {
            write(path, end, marks);
        }
        return marks;
    }

    private void noteTruncation(String taskId) {
        try {
            Files.write(files.truncated(taskId), new byte[0]);
        } catch (IOException e) {
            LOG.debug("task {}: {}", taskId, e.toString());
        }
    }

    private Observed observe(String taskId, boolean stderr) throws IOException {
        BasicFileAttributes file = Files.readAttributes(files.output(taskId, stderr), BasicFileAttributes.class);
        return new Observed(stderr, file.size(), file.lastModifiedTime().toInstant());
    }

    private static Mark after(Mark last, Observed output) {
        Instant written = Collections.min(List.of(output.modified().plus(KERNEL_TICK), Instant.now()));
        long nanos = Math.max(Instant.EPOCH.until(written, ChronoUnit.NANOS),
                last.nanos() + output.size() - last.size(output.stderr()));
        return output.stderr() ? new Mark(nanos, last.stdout(), output.size())
                : new Mark(nanos, output.size(), last.stderr());
    }

    private static Mark read(Path path, long offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            byte[] bytes = new byte[Mark.BYTES];
            file.seek(offset);
            file.readFully(bytes);
            return Mark.read(ByteBuffer.wrap(bytes));
        }
    }

    private static void write(Path path, long offset, List<Mark> marks) {
        ByteBuffer bytes = ByteBuffer.allocate(marks.size() * Mark.BYTES);
        marks.forEach(mark -> bytes.putLong(mark.nanos()).putLong(mark.stdout()).putLong(mark.stderr()));
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            if (offset == 0) {
                file.setLength(0);
            }
            file.seek(offset);
            file.write(bytes.array());
        } catch (IOException e) {
            LOG.debug("{}: {}", path, e.toString()); // a later mark covers this output too
        }
    }
}
