package io.osmia.raft.internal.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that does nothing but hold space. What fills a disk stops only when it is full, and not at our threshold: then there
 * would be no space left to log the removals that make room.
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

    /** Whether there is space to give back. */
    boolean held() {
        return bytes > 0 && file.toFile().length() >= bytes;
    }

    /** Takes the space. */
    void hold() {
        // file systems that compress would give no space to zeros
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
