package io.osmia.raft.internal.write;

import io.osmia.raft.internal.disk.RecordFormat;
import io.osmia.store.StoreException;
import io.osmia.store.machine.StoreMachine;
import io.osmia.wire.osmia.LogEntry;
import io.osmia.wire.osmia.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A log entry that is not committed yet, with the callers that wait for it. It takes transactions until the first call
 * of {@link #entry} packs it. Thread-safe.
 */
public final class PendingEntry {

    /** The payload of an entry is no greater than the greatest transaction may be (rule 1.2.3). */
    static final int MOST_BYTES = StoreMachine.MAX_TRANSACTION_BYTES;

    /** Greatest overhead of a transaction in an entry. */
    private static final int FRAME_BYTES = 5;

    private enum State {
        IN_FLIGHT,
        COMMITTED,
        FAILED
    }

    private final long term;
    private final long born = System.nanoTime();
    private final LogEntry.Builder content = LogEntry.newBuilder().setFormat(RecordFormat.ENTRY_FORMAT);

    /* Guarded by this. */
    private int transactions;
    private long bytes;
    private @Nullable LogEntry packed;
    private State state = State.IN_FLIGHT;
    private @Nullable StoreException failure;
    private final List<Consumer<@Nullable StoreException>> waiters = new ArrayList<>();

    /** @param term the only term in which the entry may be appended */
    PendingEntry(long term) {
        this.term = term;
    }

    public long term() {
        return term;
    }

    /**
     * Adds a transaction. Returns false when the entry is packed, of another term, or full. The first transaction always
     * fits.
     */
    public synchronized boolean add(long of, Transaction transaction) {
        long size = (long) transaction.getSerializedSize() + FRAME_BYTES;
        if (packed != null || of != term || (transactions > 0 && bytes + size > MOST_BYTES)) {
            return false;
        }
        content.addTransactions(transaction);
        transactions++;
        bytes += size;
        return true;
    }

    /** The content for the log. The first call packs it: from then on it takes no more transactions. */
    public synchronized LogEntry entry() {
        LogEntry entry = packed;
        if (entry == null) {
            entry = content.build();
            packed = entry;
        }
        return entry;
    }

    /** Whether the entry was packed, and so may be in the log. */
    synchronized boolean left() {
        return packed != null;
    }

    /** An entry without transactions. */
    public static PendingEntry of(long term, LogEntry entry) {
        PendingEntry pending = new PendingEntry(term);
        pending.packed = entry;
        return pending;
    }

    synchronized int transactions() {
        return transactions;
    }

    synchronized long bytes() {
        return bytes;
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - born);
    }

    boolean olderThan(long nanos) {
        return age().toNanos() > nanos;
    }

    /**
     * The waiter is called once: with null when the entry is committed and applied, else with the reason why not. That may be
     * before this method returns.
     */
    void whenSettled(Consumer<@Nullable StoreException> waiter) {
        @Nullable StoreException why;
        synchronized (this) {
            if (state == State.IN_FLIGHT) {
                waiters.add(waiter);
                return;
            }
            why = failure;
        }
        waiter.accept(why);
    }

    public void committed() {
        settle(State.COMMITTED, null);
    }

    public void failed(StoreException why) {
        settle(State.FAILED, why);
    }

    /** Fails the current waiters with this reason. The entry stays pending and may still be committed. */
    void dismiss(StoreException why) {
        List<Consumer<@Nullable StoreException>> told;
        synchronized (this) {
            told = List.copyOf(waiters);
            waiters.clear();
        }
        told.forEach(w -> w.accept(why));
    }

    private void settle(State outcome, @Nullable StoreException why) {
        List<Consumer<@Nullable StoreException>> told;
        synchronized (this) {
            if (state != State.IN_FLIGHT) {
                return;
            }
            state = outcome;
            failure = why;
            told = List.copyOf(waiters);
            waiters.clear();
        }
        told.forEach(w -> w.accept(why));
    }
}
