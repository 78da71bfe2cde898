package io.osmia.transport.memory;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The memory for the requests and answers of all callers, whichever way they come (rule 7.9.7). Code that allocates in proportion
 * to a caller's request first adds the amount to a {@link MemoryLease}. Amounts are bytes. Thread-safe.
 */
public final class MemoryBudget {

    /** Nodes that are embedded in one JVM share its heap, and so this budget. */
    public static final MemoryBudget PROCESS =
            new MemoryBudget(Runtime.getRuntime().maxMemory() / 4, Duration.ofSeconds(10));

    /** A lease up to this size may exceed the budget, so that large calls delay no heartbeat and no revocation. */
    public static final int SMALL = 64 << 10;

    private final long capacity;
    private final Duration patience;

    // all below: guarded by this; the arrays have a place for each share
    private final long[] used = new long[MemoryShare.values().length];
    private final long[] awaited = new long[used.length];
    private long total;

    /** @param patience longest wait for room */
    MemoryBudget(long capacity, Duration patience) {
        this.capacity = capacity;
        this.patience = patience;
    }

    /** An empty lease. */
    public MemoryLease lease(MemoryShare share) {
        return new Lease(share);
    }

    public long capacity() {
        return capacity;
    }

    public synchronized long used() {
        return total;
    }

    private synchronized void grow(Lease lease, long bytes, Duration longest) {
        if (!fits(lease, bytes) && !awaitRoom(lease, bytes, longest)) {
            throw new MemoryRefusal(lease.size + bytes, lease.share.limit(capacity));
        }
        count(lease, bytes);
    }

    private boolean fits(Lease lease, long bytes) {
        long left = lease.share.limit(capacity) - used[lease.share.ordinal()];
        if (bytes == 0 || lease.closed) {
            return true;
        }
        return lease.size + bytes <= SMALL
                ? lease.share == MemoryShare.OPERATORS || bytes <= left + capacity / 8
                : bytes <= Math.min(left, capacity - total);
    }

    /** The waiting amount is limited too, because a call that waits holds a part of its memory already. */
    private synchronized boolean awaitRoom(Lease lease, long bytes, Duration longest) {
        int share = lease.share.ordinal();
        if (lease.size + bytes > lease.share.limit(capacity) || awaited[share] + bytes > 2 * capacity) {
            return false;
        }
        long deadline = System.nanoTime() + longest.toNanos();
        awaited[share] += bytes;
        try {
            for (long left = longest.toNanos(); left > 0 && !fits(lease, bytes); left = deadline - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            awaited[share] -= bytes;
        }
        return fits(lease, bytes);
    }

    private synchronized void count(Lease lease, long bytes) {
        if (!lease.closed) {
            lease.size += bytes;
            used[lease.share.ordinal()] += bytes;
            total += bytes;
        }
        if (bytes < 0) {
            notifyAll();
        }
    }

    private final class Lease implements MemoryLease {

        private final MemoryShare share;

        // both guarded by the budget
        private long size;
        private boolean closed;

        Lease(MemoryShare share) {
            this.share = share;
        }

        @Override
        public void add(long bytes) {
            grow(this, bytes, Duration.ZERO);
        }

        @Override
        public void await(long bytes) {
            grow(this, bytes, patience);
        }

        @Override
        public long size() {
            synchronized (MemoryBudget.this) {
                return size;
            }
        }

        @Override
        public void release(long bytes) {
            synchronized (MemoryBudget.this) {
                count(this, -Math.clamp(bytes, 0, size));
            }
        }

        @Override
        public void close() {
            synchronized (MemoryBudget.this) {
                count(this, -size);
                closed = true;
            }
        }
    }
}
