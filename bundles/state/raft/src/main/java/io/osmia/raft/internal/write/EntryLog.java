package io.osmia.raft.internal.write;

/** The log, as the proposer writes to it. */
@FunctionalInterface
public interface EntryLog {

    /**
     * Appends in the order of the calls, and only during the entry's term. Does not throw: a failure is reported as an
     * event, and ends the leadership.
     */
    void append(PendingEntry entry);
}
