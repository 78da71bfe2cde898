package io.osmia.roles;

import java.time.Duration;

/**
 * Receives the durations and faults of raft operations, for metrics. Thread-safe; does not block. An OSGi service of the bundle for metrics.
 */
public interface LogTimings {

    /** Discards all durations. */
    LogTimings NOBODY = new LogTimings() {};

    /** The time from the first transaction of an entry until the entry is committed and applied, on the leader. */
    default void committed(Duration time) {}

    /** The time from the start of a snapshot until it is synced to disk. */
    default void snapshotTaken(Duration time) {}

    /** Ratis has acknowledged entries that are not on this manager's disk, and the reply was replaced by a refusal. */
    default void falseAcknowledgement() {}
}
