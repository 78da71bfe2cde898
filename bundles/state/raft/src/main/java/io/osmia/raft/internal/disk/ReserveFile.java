package io.osmia.raft.internal.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that only holds disk space. Other programs may fill the disk completely, and deleting this file then makes
 * room to log the removals that free space.
 */
final class ReserveFile {

    private static final Logger LOG = LoggerFactory.getLogger(ReserveFile.class);

    private static final int BLOCK = 64 << 10;

    private final Path file;
    private final long bytes;

    ReserveFile(Path file, long bytes) {
        this.file = file;
        this.bytes = bytes;
    }

    long bytes() {
        return bytes;
    }

    /** Whether the file exists with its full size. */
    boolean held() {
        return bytes > 0 && file.toFile().length() >= bytes;
    }

    /** Writes the file. */
    void hold() {
        // Random bytes, because zeros take no space on a compressing file system.
        byte[] block = new byte[BLOCK];
        new Random(bytes).nextBytes(block);
        try (OutputStream out = Files.newOutputStream(file)) {
            for (long left = bytes; left > 0; left -= BLOCK) {
                out.write(block, 0, (int) Math.min(BLOCK, left));
            }
        } catch (IOException e) {
            LOG.debug("raft: no reserve", e);
            release();
        }
    }

    /** Gives the space back to the file system. */
    void release() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("raft: the reserve {} cannot be removed: {}", file, e.toString());
        }
    }
}
