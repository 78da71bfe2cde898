package io.osmia.store.machine;

import com.google.protobuf.Message;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.StoreException;
import io.osmia.store.StoreException.Reason;
import io.osmia.store.StoreLimits;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.internal.Admission;
import io.osmia.store.internal.Draft;
import io.osmia.store.internal.IndexLookup;
import io.osmia.store.internal.Publisher;
import io.osmia.store.internal.Sharing;
import io.osmia.store.internal.Snapshots;
import io.osmia.store.internal.State;
import io.osmia.store.internal.StoreActions;
import io.osmia.wire.osmia.Transaction;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of the store: validates transactions against the tentative head, and applies them when they are
 * committed. Independent of log, clock and threads.
 *
 * <p>There are two heads. Readers and watchers see the committed head. The tentative head is the committed one plus all
 * pending proposals. Proposals are either committed in order or dropped all together.
 *
 * <p>Threads: only one thread at a time may call {@link #propose}. Only one thread at a time may call {@link #apply}
 * and {@link #restore}; it may be another one, at the same time. All other methods are thread-safe. Transaction bodies
 * never run under a lock, and the applying thread never waits for one.
 */
public final class StoreMachine implements AutoCloseable {

    /** Largest transaction, in bytes (rule 1.2.3). */
    public static final int MAX_TRANSACTION_BYTES = 1_572_864;

    private final StoreLimits limits;
    private final Publisher publisher = new Publisher();
    // only used by apply() and restore()
    private final Sharing sharing = new Sharing();
    private final Object lock = new Object();
    // all below: guarded by lock
    private final ArrayDeque<Pending> pending = new ArrayDeque<>();
    private State tentative = State.EMPTY;
    // the committed head, or the next one while it is being published
    private State applied = State.EMPTY;
    private long drops;

    private record Pending(Transaction transaction, List<Change<?>> changes, State after) {}

    /** With the limits for the heap of this process. */
    public StoreMachine() {
        this(StoreLimits.ofThisProcess());
    }

    /**
     * @param limits checked for proposals only; committed transactions are always applied
     */
    public StoreMachine(StoreLimits limits) {
        this.limits = limits;
    }

    /** The latest committed state. Takes no lock. */
    public View committed() {
        return publisher.committed();
    }

    /** The committed state plus all pending proposals. */
    public View tentative() {
        synchronized (lock) {
            return tentative;
        }
    }

    /** Number of proposals that wait for their commit. */
    public int pending() {
        synchronized (lock) {
            return pending.size();
        }
    }

    /**
     * Runs the body against the tentative head and validates its changes. They get the next version and are pending
     * until {@link #apply} or {@link #abort}. A body without changes leaves nothing pending; its result depends on the
     * current version of {@link #tentative}.
     *
     * @param now for created_at and updated_at (rule 1.1.3)
     * @throws StoreException from the body; TOO_LARGE; FULL; LOST_LEADERSHIP when the pending proposals were dropped
     *     while the body ran
     */
    public <R> Proposal<R> propose(Instant now, Function<Tx, R> body) {
        return propose(now, false, body, _ -> true);
    }

    /**
     * Like {@link #propose}, for a log that is short of disk space: only accepts changes that remove, end or shrink
     * something, so that space can be freed.
     *
     * @param fits whether the log has room for a transaction of so many bytes
     * @throws StoreException also NO_SPACE
     */
    public <R> Proposal<R> proposeRemoval(Instant now, Function<Tx, R> body, LongPredicate fits) {
        return propose(now, true, body, fits);
    }

    private <R> Proposal<R> propose(Instant now, boolean onlyRemovals, Function<Tx, R> body, LongPredicate fits) {
        State base;
        long dropsBefore;
        synchronized (lock) {
            base = tentative;
            dropsBefore = drops;
        }
        Draft draft = new Draft(base, now, limits, onlyRemovals);
        R result;
        try {
            result = body.apply(draft);
        } finally {
            draft.close();
        }
        if (draft.changeCount() == 0) {
            return new Proposal<>(0, Transaction.getDefaultInstance(), result);
        }
        State after = draft.state();
        Pending proposal = new Pending(StoreActions.of(after.version(), draft.changes()), draft.changes(), after);
        if (proposal.transaction.getSerializedSize() > MAX_TRANSACTION_BYTES) {
            throw new StoreException(Reason.TOO_LARGE);
        }
        if (!fits.test(proposal.transaction.getSerializedSize())) {
            throw new StoreException(Reason.NO_SPACE);
        }
        synchronized (lock) {
            if (drops != dropsBefore) {
                throw new StoreException(Reason.LOST_LEADERSHIP);
            }
            pending.add(proposal);
            tentative = after;
        }
        return new Proposal<>(after.version(), proposal.transaction, result);
    }

    /**
     * Applies a committed transaction. If it is the oldest pending proposal, it is not decoded again; any other
     * transaction drops all pending proposals (rule 8.6.3).
     *
     * @return the commit, or null when the transaction is already part of the committed state (a replay)
     */
    public @Nullable Commit apply(Transaction transaction) {
        State before = publisher.committed();
        if (transaction.getVersion() <= before.version()) {
            return null;
        }
        Pending own = takeOwn(transaction);
        if (own == null) {
            return applyForeign(before, transaction);
        }
        return publish(before, own.after, own.changes);
    }

    private @Nullable Pending takeOwn(Transaction transaction) {
        synchronized (lock) {
            Pending oldest = pending.peek();
            boolean own = oldest != null
                    && oldest.transaction.getVersion() == transaction.getVersion()
                    && oldest.transaction.equals(transaction);
            if (!own) {
                return null;
            }
            applied = oldest.after;
            return pending.poll();
        }
    }

    private Commit applyForeign(State before, Transaction transaction) {
        StoreActions.Applied foreign = StoreActions.apply(before, transaction, sharing);
        replaceHead(foreign.after());
        return publish(before, foreign.after(), foreign.changes());
    }

    private Commit publish(State before, State after, List<Change<?>> changes) {
        after.digestAfter(before, changes);
        Commit commit = new Commit(after.version(), changes, before, after);
        publisher.publish(commit, after);
        return commit;
    }

    /** Drops all pending proposals, so that the tentative head equals the committed one again. Thread-safe. */
    public void abort() {
        synchronized (lock) {
            dropPending();
        }
    }

    private void replaceHead(State head) {
        synchronized (lock) {
            applied = head;
            dropPending();
        }
    }

    /** Call it with the lock held. */
    private void dropPending() {
        pending.clear();
        tentative = applied;
        drops++;
    }

    /** Writes a state object by object. Flushes the stream, but does not close it. */
    public void writeSnapshot(View view, OutputStream out) throws IOException {
        Snapshots.write(view, out);
    }

    /**
     * Replaces the state by a snapshot: pending proposals are dropped, and subscribers get a resync. A damaged snapshot
     * changes nothing.
     *
     * @throws IOException when the snapshot cannot be read, is damaged, or has a newer format
     */
    public void restore(InputStream in) throws IOException {
        State state = Snapshots.read(in, sharing);
        state.digest();
        replaceHead(state);
        publisher.replace(state);
    }

    /**
     * Subscribes to the commits after the committed state.
     *
     * @param name for logs and health
     * @param capacity how many commits may wait, at least 1
     */
    public Subscription subscribe(String name, int capacity) {
        return publisher.subscribe(name, capacity);
    }

    /** Closes all subscriptions; later ones are closed from the start. */
    @Override
    public void close() {
        publisher.close();
    }

    /**
     * A test for single objects: whether {@link View#find} with this selector would return them.
     *
     * @throws IllegalArgumentException {@code invalid find argument type} when the table has no such index
     */
    public static <T extends Message> Predicate<T> matcher(Table<T> table, By by) {
        return IndexLookup.test(table, by);
    }

    /** @param view a state or a transaction of a store, and no filtered view */
    public static StoreLimits.Used used(View view) {
        return (view instanceof Draft draft ? draft.state() : (State) view).used();
    }

    /** What these objects count against the limits, in a cluster with so many nodes. */
    public static StoreLimits.Used usedBy(Stream<? extends Message> objects, int nodes) {
        return Admission.used(objects, nodes);
    }
}
