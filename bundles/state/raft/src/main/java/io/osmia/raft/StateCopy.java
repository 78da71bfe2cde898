package io.osmia.raft;

import io.osmia.roles.Registration;
import io.osmia.wire.osmia.StateCheck;
import java.util.List;
import java.util.function.Consumer;

/** This manager's copy of the state, as it is compared with the others'. */
public interface StateCopy {

    /** The current raft term. */
    long term();

    /** Whether log and snapshots are to be sealed; there may be no key for that yet. */
    boolean seals();

    /** Index of the newest log entry that is in the store. */
    long appliedIndex();

    /** Digests of this copy at the versions that were compared last, oldest first. */
    List<StateCheck> checks();

    /**
     * The listener is told of each comparison that comes through the log, on the thread that applies the log, which must not
     * be blocked.
     */
    Registration onCheck(Consumer<Compared> listener);

    /** Sets the problem with this copy that the health service reports; empty for none. */
    void problem(String why);

    /** Reports that this copy differs from the majority's, which stops the node ({@code RaftNode.onFatal}). */
    void diverged(String why);

    /**
     * A comparison of this copy with the log.
     *
     * @param leads whether this manager led at that time
     * @param expected the leader's digest, as it is in the log
     * @param own digest of this copy at the same version
     */
    record Compared(boolean leads, StateCheck expected, StateCheck own) {

        public boolean equal() {
            return expected.equals(own);
        }
    }
}
