package io.osmia.executor.process.internal;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the size of output files while processes write to them. The processes keep the file open, so it cannot be
 * copied, truncated or renamed. Instead, the space of the oldest lines is freed by a hole at the beginning of the file.
 * Writers do not notice, no line is lost between two files, and the offsets of all lines stay the same for readers.
 */
final class OutputLimit implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OutputLimit.class);

    private static final Duration CHECK = Duration.ofSeconds(2);

    /** How far to search for the end of a line. */
    private static final int LONGEST = 64 * 1024;

    private final TaskFiles files;
    private final long maxBytes;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    /**
     * @param maxBytes limit for each file; 0 for no limit
     */
    OutputLimit(TaskFiles files, long maxBytes) {
        this.files = files;
        this.maxBytes = maxBytes;
        this.thread = Thread.ofPlatform().name("process-output").daemon(true).unstarted(this::run);
        if (maxBytes > 0) {
            thread.start();
        }
    }

    private void run() {
        String objection = SparseFiles.objection(files.root());
        if (!objection.isEmpty()) {
            LOG.warn(
                    "the output of processes is not limited to {} bytes: the file system of {} cannot punch holes in files"
                            + " ({})",
                    maxBytes, files.root(), objection);
            return;
        }
        try {
            while (!closed.await(CHECK.toMillis(), TimeUnit.MILLISECONDS)) {
                trimAll();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void trimAll() {
        try {
            for (String taskId : files.taskIds()) {
                for (Path output : files.outputs(taskId)) {
                    trim(taskId, output);
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot trim the log files of process tasks, so they may grow beyond log.max.bytes; trying"
                    + " again: {}", e.toString());
        }
    }

    private void trim(String taskId, Path output) {
        try {
            long size = Files.size(output);
            if (size <= maxBytes) {
                return;
            }
            long head = OutputHead.of(output);
            if (head > size) {
                OutputHead.set(output, 0); // the task has truncated the file
            } else if (size - head > maxBytes) {
                // Frees a quarter of the limit at once, so that this is not necessary for each new line.
                long cut = startOfLine(output, size - maxBytes / 4 * 3);
                OutputHead.set(output, cut);
                SparseFiles.punch(output, cut);
            }
        } catch (NoSuchFileException e) {
            LOG.debug("task {} is being removed", taskId);
        } catch (IOException e) {
            LOG.warn("task {}: cannot trim its log file, so it may grow beyond log.max.bytes; trying again: {}",
                    taskId, e.toString());
        }
    }

    /** The first start of a line at or after this offset. */
    private static long startOfLine(Path output, long from) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(output.toFile(), "r")) {
            file.seek(from - 1);
            byte[] block = new byte[LONGEST];
            int size = file.read(block);
            for (int i = 0; i < size; i++) {
                if (block[i] == '\n') {
                    return from + i;
                }
            }
            return from;
        }
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join(Duration.ofSeconds(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
