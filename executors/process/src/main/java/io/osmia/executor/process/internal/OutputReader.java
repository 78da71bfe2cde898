package io.osmia.executor.process.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/**
 * Reads the lines of an output file to which a task appends. The beginning of the file may become a hole while it is
 * read.
 */
final class OutputReader implements AutoCloseable {

    /** Receives the lines. */
    @FunctionalInterface
    interface Lines {
        /**
         * @param end the offset after the line
         * @param whole false for a piece that the next one continues
         * @return false to stop reading
         */
        boolean take(byte[] data, long end, boolean whole);
    }

    private static final int BLOCK = 8192;

    /**
     * Longer lines are delivered in pieces, because the file may exceed the JVM's memory and need not contain any line
     * end.
     */
    private static final int LONGEST = 64 * 1024;

    private final Path path;
    private final RandomAccessFile file;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final byte[] block = new byte[BLOCK];

    /** The offset of the next byte to read. */
    private long offset;

    private long discarded;

    OutputReader(Path path) throws IOException {
        this.path = path;
        this.file = new RandomAccessFile(path.toFile(), "r");
    }

    /** Continues at this offset, or at the first line that is still kept. Returns the offset of that line. */
    long seek(long start) throws IOException {
        long head = OutputHead.of(path);
        offset = head <= file.length() ? Math.max(start, head) : start;
        line.reset();
        return offset;
    }

    /**
     * The offset of the last lines before this end.
     *
     * @param withUnfinished whether an unfinished line counts
     */
    long startOfLast(int lines, long end, boolean withUnfinished) throws IOException {
        if (lines == 0 && withUnfinished) {
            return end;
        }
        long position = Math.min(end, file.length());
        long head = Math.min(OutputHead.of(path), position);
        long wanted = withUnfinished ? lines : lines + 1L;
        while (position > head) {
            int size = (int) Math.min(BLOCK, position - head);
            position -= size;
            file.seek(position);
            file.readFully(block, 0, size);
            for (int i = size - 1; i >= 0; i--) {
                boolean lastByte = withUnfinished && position + i == end - 1;
                if (block[i] == '\n' && !lastByte && --wanted == 0) {
                    return position + i + 1;
                }
            }
        }
        return head;
    }

    /** Starts again at the beginning if the task has truncated the file. */
    void noticeTruncation() throws IOException {
        if (file.length() < offset) {
            seek(0);
        }
    }

    /** Delivers the lines that end up to this offset. Returns false when the receiver has. */
    boolean readTo(long end, Lines lines) throws IOException {
        while (offset < end) {
            file.seek(offset);
            int size = file.read(block, 0, (int) Math.min(BLOCK, end - offset));
            if (size < 0) {
                return true;
            }
            if (!skippedHole(size) && !split(size, lines)) {
                return false;
            }
        }
        return true;
    }

    private boolean split(int size, Lines lines) {
        for (int i = 0; i < size; i++) {
            if (block[i] != '\n' && line.size() == LONGEST && !emit(lines, false)) {
                return false;
            }
            offset++;
            if (block[i] != '\n') {
                line.write(block[i]);
            } else if (!emit(lines, true)) {
                return false;
            }
        }
        return true;
    }

    /** Delivers an unfinished last line. */
    boolean flush(Lines lines) {
        return line.size() == 0 || emit(lines, true);
    }

    /** The bytes that became a hole before they were read, since the last call. */
    long takeDiscarded() {
        long bytes = discarded;
        discarded = 0;
        return bytes;
    }

    /** Zeros may be the remains of lines that were discarded. Reading then continues with the first remaining line. */
    private boolean skippedHole(int size) throws IOException {
        for (int i = 0; i < size; i++) {
            if (block[i] == 0) {
                long head = OutputHead.of(path);
                if (head > offset && head <= file.length()) {
                    discarded += head - offset + line.size();
                    seek(head);
                    return true;
                }
                return false;
            }
        }
        return false;
    }

    private boolean emit(Lines lines, boolean whole) {
        byte[] bytes = line.toByteArray();
        line.reset();
        return lines.take(bytes, offset, whole);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
