package io.osmia.engines;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.awaitility.Awaitility;

/** One of two permits that processes share, or both. Each is a lock on a byte of a file, so it ends with its process. */
final class ClusterPermit implements AutoCloseable {

    private static final int PERMITS = 2;

    /** Only the holder of this byte takes permits. Otherwise a process that needs both could wait forever. */
    private static final int TURN = PERMITS;

    private final FileChannel channel;

    private ClusterPermit(FileChannel channel) {
        this.channel = channel;
    }

    /** Waits without a limit, since the holders have time limits of their own. A process can hold one result at a time. */
    static ClusterPermit acquire(Path file, boolean all, Runnable beforeWaiting) throws IOException {
        if (file.toFile().createNewFile()) {
            // The tests of all users share the CPUs.
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
        }
        ClusterPermit permit = new ClusterPermit(FileChannel.open(file, StandardOpenOption.WRITE));
        try (FileLock _ = permit.channel.lock(TURN, 1, false)) {
            int count = all ? PERMITS : 1;
            if (!permit.tryLock(count)) {
                beforeWaiting.run();
                Awaitility.await().dontCatchUncaughtExceptions().pollInSameThread().forever()
                        .until(() -> permit.tryLock(count));
            }
        }
        return permit;
    }

    private boolean tryLock(int count) throws IOException {
        for (int first = 0; first + count <= PERMITS; first++) {
            if (channel.tryLock(first, count, false) != null) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
