package io.osmia.roles;

/**
 * Registered as a service exactly while this manager is the raft leader and has applied its whole log. Every write
 * contains the term; the store refuses writes with another term.
 */
public interface Leadership {

    /** The raft term in which this leadership began, higher than all earlier ones. */
    long term();
}
