package io.osmia.raft.internal.write;

/** The log, as the proposer writes to it. */
@FunctionalInterface
public interface EntryLog {

    /**
     * Appends in the order of the calls, and only while the entry's term is in force. Throws nothing: a failure is reported
     * to the keeper, and ends the leadership.
     */
    void append(PendingEntry entry);
}
