package io.osmia.raft.internal.apply;

import com.google.protobuf.UnsafeByteOperations;
import io.osmia.raft.StateCopy.Compared;
import io.osmia.raft.internal.write.Proposer;
import io.osmia.roles.Registration;
import io.osmia.store.View;
import io.osmia.wire.osmia.LogEntry;
import io.osmia.wire.osmia.StateCheck;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this manager's copy of the state with the digests that the leader puts into the log. Thread-safe; fed by the
 * thread that applies the log.
 */
public final class StateChecks {

    private static final Logger LOG = LoggerFactory.getLogger(StateChecks.class);

    /**
     * Number of recent digests to keep. It covers the versions that can be committed between taking a digest and
     * applying its log entry.
     */
    private static final int REMEMBERED = 2 * Proposer.MOST_IN_FLIGHT;

    /** Number of results to keep, enough for other managers that poll twice a second under any load. */
    private static final int KEPT = 64;

    private final long interval;
    private final BooleanSupplier leads;
    private final Runnable propose;
    private final List<Consumer<Compared>> listeners = new CopyOnWriteArrayList<>();

    /* Guarded by this. */
    private final StateCheck[] remembered = new StateCheck[REMEMBERED];
    private final ArrayDeque<StateCheck> compared = new ArrayDeque<>();
    private long entries;

    /**
     * @param interval entries between two comparisons
     * @param leads whether this manager leads
     * @param propose puts a comparison into the log, soon and on another thread
     */
    public StateChecks(long interval, BooleanSupplier leads, Runnable propose) {
        this.interval = interval;
        this.leads = leads;
        this.propose = propose;
    }

    /** The digest of a state, as it is put into the log. */
    public static StateCheck of(View view) {
        return StateCheck.newBuilder()
                .setVersion(view.version())
                .setDigest(UnsafeByteOperations.unsafeWrap(view.digest().bytes()))
                .build();
    }

    /** Records the digest after a transaction; call it for each one, in order. */
    synchronized void transaction(View after) {
        remembered[(int) (after.version() % REMEMBERED)] = of(after);
    }

    /** Handles an applied entry: compares its digest if it has one, otherwise proposes a digest when one is due. */
    public void entry(LogEntry entry) {
        if (entry.hasCheck()) {
            compare(entry.getCheck());
        } else if (due()) {
            propose.run();
        }
    }

    /** Puts a comparison into the log now, if this manager leads. */
    public void now() {
        propose.run();
    }

    private synchronized boolean due() {
        entries++;
        return entries % interval == 0 && leads.getAsBoolean();
    }

    private void compare(StateCheck expected) {
        Compared result;
        synchronized (this) {
            StateCheck own = remembered[(int) (expected.getVersion() % REMEMBERED)];
            if (own == null || own.getVersion() != expected.getVersion()) {
                // The digest of that version is unknown: the version came with a snapshot, or is older than the kept
                // digests.
                return;
            }
            if (compared.size() == KEPT) {
                compared.removeFirst();
            }
            compared.addLast(own);
            result = new Compared(leads.getAsBoolean(), expected, own);
        }
        if (!result.equal()) {
            LOG.error(
                    "raft: this manager's copy of the state differs from the leader's at version {}; comparing it"
                            + " with the other managers' copies",
                    expected.getVersion());
        }
        listeners.forEach(listener -> listener.accept(result));
    }

    public synchronized List<StateCheck> compared() {
        return List.copyOf(compared);
    }

    public Registration onCheck(Consumer<Compared> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
