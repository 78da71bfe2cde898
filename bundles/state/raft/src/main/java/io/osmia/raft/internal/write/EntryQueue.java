package io.osmia.raft.internal.write;

import io.osmia.wire.osmia.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entries between validation and commit, in order. The first ones are in flight, which means in the log; the others still
 * take transactions. Thread-safe; only {@link #awaitRoom} and {@link #awaitEmpty} wait.
 */
final class EntryQueue {

    private final int mostInFlight;
    private final int mostTransactions;
    private final long mostBytes;

    /* Guarded by this. */
    private final ArrayDeque<PendingEntry> inFlight = new ArrayDeque<>();
    private final ArrayDeque<PendingEntry> filling = new ArrayDeque<>();
    private int transactions;
    private long bytes;

    /**
     * @param mostInFlight entries that are in the log and not yet applied
     * @param mostTransactions limit for the transactions in all entries
     * @param mostBytes limit for the bytes in all entries; the last transaction may exceed it
     */
    EntryQueue(int mostInFlight, int mostTransactions, long mostBytes) {
        this.mostInFlight = mostInFlight;
        this.mostTransactions = mostTransactions;
        this.mostBytes = mostBytes;
    }

    synchronized boolean hasRoom() {
        return transactions < mostTransactions && bytes < mostBytes;
    }

    /** Waits until {@link #hasRoom}, for at most this time; returns whether there is room. */
    synchronized boolean awaitRoom(long nanos) throws InterruptedException {
        return await(this::hasRoom, nanos);
    }

    /** Waits until all entries are settled, for at most this time; returns whether they are. */
    synchronized boolean awaitEmpty(long nanos) throws InterruptedException {
        return await(() -> last() == null, nanos);
    }

    private synchronized boolean await(BooleanSupplier condition, long nanos) throws InterruptedException {
        long end = System.nanoTime() + nanos;
        while (!condition.getAsBoolean()) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    /** Puts a transaction at the end, into the last entry if that still takes it, and returns the entry it is in. */
    synchronized PendingEntry add(long term, Transaction transaction) {
        PendingEntry last = filling.peekLast();
        long before = last == null ? 0 : last.bytes();
        if (last == null || !last.add(term, transaction)) {
            before = 0;
            last = new PendingEntry(term);
            last.add(term, transaction);
            filling.addLast(last);
        }
        transactions++;
        bytes += last.bytes() - before;
        return last;
    }

    /** The newest entry, on which the next transaction is validated; null when all entries are settled. */
    synchronized @Nullable PendingEntry last() {
        PendingEntry last = filling.peekLast();
        return last != null ? last : inFlight.peekLast();
    }

    /** The next entry to append, which takes no more transactions; null when there is none, or enough are in flight. */
    synchronized @Nullable PendingEntry next() {
        PendingEntry next = inFlight.size() < mostInFlight ? filling.pollFirst() : null;
        if (next != null) {
            next.entry();
            inFlight.addLast(next);
        }
        return next;
    }

    /** Removes an entry that was in flight; returns false when it was not. */
    synchronized boolean remove(PendingEntry entry) {
        boolean there = inFlight.remove(entry);
        if (there) {
            transactions -= entry.transactions();
            bytes -= entry.bytes();
            notifyAll();
        }
        return there;
    }

    /** Whether there are entries that are not in the log yet. */
    synchronized boolean waiting() {
        return !filling.isEmpty();
    }

    /** The entries that are older than the given age, in order. */
    synchronized List<PendingEntry> olderThan(long nanos) {
        return Stream.concat(inFlight.stream(), filling.stream())
                .filter(entry -> entry.olderThan(nanos))
                .toList();
    }

    /** Removes all entries, and returns them in order. */
    synchronized List<PendingEntry> clear() {
        List<PendingEntry> all = new ArrayList<>(inFlight);
        all.addAll(filling);
        inFlight.clear();
        filling.clear();
        transactions = 0;
        bytes = 0;
        notifyAll();
        return all;
    }
}
