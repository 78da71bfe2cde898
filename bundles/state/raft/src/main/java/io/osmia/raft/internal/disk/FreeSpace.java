package io.osmia.raft.internal.disk;

import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the file system has room for the log. It is asked before each write, but only queries the disk once a
 * second, after each MiB written, and on every call while space is low.
 */
public final class FreeSpace {

    private static final Logger LOG = LoggerFactory.getLogger(FreeSpace.class);

    private static final long EVERY_NANOS = 1_000_000_000L;
    private static final long EVERY_BYTES = 1L << 20;

    private final LongSupplier usable;
    private final LongSupplier nanos;
    private final long reserved;
    private final ReserveFile reserve;
    private volatile long snapshotBytes;

    /* Guarded by this. */
    private long checkedAt;
    private long writtenSince = EVERY_BYTES;
    private boolean low;
    /** Whether the reserve was deleted to make room for removals. Then there is enough space only when it fits in again. */
    private boolean reserveUsed;

    public FreeSpace(Path directory, long reserved) {
        this(
                directory.toFile()::getUsableSpace,
                System::nanoTime,
                reserved,
                new ReserveFile(directory.resolve("reserve"), reserved));
    }

    /** Creates a tracker without a reserve for removals. */
    public FreeSpace(LongSupplier usable, LongSupplier nanos, long reserved) {
        this(usable, nanos, reserved, new ReserveFile(Path.of("none"), 0));
    }

    public FreeSpace(LongSupplier usable, LongSupplier nanos, long reserved, ReserveFile reserve) {
        this.usable = usable;
        this.nanos = nanos;
        this.reserved = reserved;
        this.reserve = reserve;
    }

    /** Whether so little space is left that all writes are refused except removals. */
    public synchronized boolean low() {
        long now = nanos.getAsLong();
        if (low || writtenSince >= EVERY_BYTES || now - checkedAt >= EVERY_NANOS) {
            note(usable.getAsLong());
            checkedAt = now;
            writtenSince = 0;
        }
        return low;
    }

    private void note(long free) {
        boolean before = low;
        long needed = required() + (reserveUsed ? reserve.bytes() : 0);
        low = free < needed;
        if (low && !before) {
            LOG.warn(
                    "raft: {} bytes are free on the state directory's file system and {} are needed: only removals are"
                            + " taken",
                    free,
                    needed);
        } else if (!low && before) {
            LOG.info("raft: there is space for the log again, {} bytes", free);
        }
    }

    /**
     * Whether there is enough room for removals while space is low. They may use the reserve, which is deleted when
     * they need it.
     */
    public synchronized boolean roomForRemovals() {
        long least = reserved / 4;
        if (usable.getAsLong() < least && reserve.held()) {
            LOG.warn("raft: the state directory's file system is full, the space kept for removals is used");
            reserve.release();
            reserveUsed = true;
        }
        return usable.getAsLong() >= least;
    }

    /**
     * Writes the reserve file again when there is enough space. Call it periodically, but not on a thread that writes
     * the log.
     */
    public void keepReserve() {
        if (reserve.bytes() == 0 || reserve.held() || usable.getAsLong() < required() + reserve.bytes()) {
            return;
        }
        reserve.hold();
        synchronized (this) {
            reserveUsed = false;
        }
    }

    /** Counts bytes that were written to the log. */
    public synchronized void written(long bytes) {
        writtenSince += bytes;
    }

    /** Whether there is room for {@code bytes} more beside the reserve; looks at the disk. */
    public boolean roomFor(long bytes) {
        return usable.getAsLong() >= reserved + bytes;
    }

    /** Notes the size of the newest snapshot: the next one needs about as much before this one is removed. */
    public void snapshotBytes(long bytes) {
        snapshotBytes = bytes;
    }

    public long snapshotBytes() {
        return snapshotBytes;
    }

    long required() {
        return reserved + snapshotBytes;
    }
}
