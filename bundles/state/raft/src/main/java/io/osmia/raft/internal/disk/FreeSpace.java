package io.osmia.raft.internal.disk;

import java.io.File;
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

    /** The frame of an entry, its encryption and Ratis's fields, with a margin. */
    private static final long ENTRY_OVERHEAD = 512;
    /** ext4 counts up to this much as free, and gives it to nobody. */
    private static final long KEPT_BY_EXT4 = 16L << 20;

    /**
     * @param usable the bytes that any user may write
     * @param writable those that this process may write; root has more
     * @param preallocated the bytes that the open segment has on the disk, and has not used
     */
    public record Disk(LongSupplier usable, LongSupplier writable, LongSupplier preallocated) {}

    private final Disk disk;
    private final LongSupplier nanos;
    private final long reserved;
    private final ReserveFile reserve;
    private volatile long snapshotBytes;

    /* Guarded by this. */
    private long checkedAt;
    private long writtenSince = EVERY_BYTES;
    private boolean low;
    private long lastPreallocated;
    /** The part of that which no accepted entry will use. */
    private long unpromised;
    /** Whether the reserve was deleted to make room for removals. Then there is enough space only when it fits in again. */
    private boolean reserveUsed;

    public FreeSpace(Path directory, long reserved, LongSupplier preallocated) {
        this(new Disk(directory.toFile()::getUsableSpace, () -> writable(directory.toFile()), preallocated),
                System::nanoTime,
                reserved,
                new ReserveFile(directory.resolve("reserve"), reserved));
    }

    private static long writable(File directory) {
        boolean isRoot = "root".equals(System.getProperty("user.name"));
        return Math.max(directory.getUsableSpace(), isRoot ? directory.getFreeSpace() - KEPT_BY_EXT4 : 0);
    }

    /** Creates a tracker without a reserve for removals. */
    public FreeSpace(LongSupplier usable, LongSupplier nanos, long reserved) {
        this(new Disk(usable, usable, () -> 0), nanos, reserved, new ReserveFile(Path.of("none"), 0));
    }

    public FreeSpace(Disk disk, LongSupplier nanos, long reserved, ReserveFile reserve) {
        this.disk = disk;
        this.nanos = nanos;
        this.reserved = reserved;
        this.reserve = reserve;
    }

    /** Whether so little space is left that all writes are refused except removals. */
    public synchronized boolean low() {
        long now = nanos.getAsLong();
        if (low || writtenSince >= EVERY_BYTES || now - checkedAt >= EVERY_NANOS) {
            note(disk.usable().getAsLong());
            checkedAt = now;
            writtenSince = 0;
        }
        return low;
    }

    private void note(long free) {
        boolean before = low;
        long needed = required() + (reserveUsed ? reserve.bytes() : 0);
        low = free < needed;
        if (!low) {
            lastPreallocated = 0;
        }
        if (low && !before) {
            LOG.warn(
                    "raft: {} bytes are free on the state directory's file system and {} are needed: only removals"
                            + " are accepted until you free disk space",
                    free,
                    needed);
        } else if (!low && before) {
            LOG.info("raft: there is space for the log again, {} bytes", free);
        }
    }

    /**
     * Whether a removal of this size can be logged while space is low. The open segment comes before the reserve: the program that
     * has filled the disk would take the reserve's space too.
     */
    public synchronized boolean roomForRemoval(long bytes) {
        if (disk.writable().getAsLong() >= reserved / 4) {
            return true;
        }
        long preallocated = disk.preallocated().getAsLong();
        unpromised = preallocated > lastPreallocated ? preallocated : Math.min(unpromised, preallocated);
        lastPreallocated = preallocated;
        if (bytes + ENTRY_OVERHEAD > unpromised) {
            return roomForRemovals();
        }
        unpromised -= bytes + ENTRY_OVERHEAD;
        return true;
    }

    /** Whether there is room for a new segment and some removals. The reserve is deleted if they need it. */
    public synchronized boolean roomForRemovals() {
        long least = reserved / 4;
        if (disk.writable().getAsLong() < least && reserve.held()) {
            LOG.warn("raft: the state directory's file system is full, so removals now use the reserved space; free"
                    + " disk space");
            reserve.release();
            reserveUsed = true;
        }
        return disk.writable().getAsLong() >= least;
    }

    /**
     * Writes the reserve file again when there is enough space. Call it periodically, but not on a thread that writes
     * the log.
     */
    public void keepReserve() {
        if (reserve.bytes() == 0 || reserve.held() || disk.usable().getAsLong() < required() + reserve.bytes()) {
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
        return disk.usable().getAsLong() >= reserved + bytes;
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
