package io.osmia.raft;

/** Called when a record is sealed with a log key that this manager does not hold. */
@FunctionalInterface
public interface MissingKey {

    /** Does nothing; for a manager without others. */
    MissingKey NOBODY = version -> {};

    /**
     * Asks other managers for the key, and stores it in this manager's {@link io.osmia.roles.LogKeys}. Called on the thread
     * that applies the log, again and again until the key is there. Must return within a bounded time, and must not throw.
     */
    void fetch(int version);
}
