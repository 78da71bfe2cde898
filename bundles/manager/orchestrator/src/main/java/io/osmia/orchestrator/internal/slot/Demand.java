package io.osmia.orchestrator.internal.slot;

/** What a cause wants of a task (rule 3.4.1), by precedence. */
public enum Demand {
    /** It has to go, and gets no replacement. */
    REMOVE,
    /** It has been chosen to stop, for its local data or for a higher priority, and has passed the gate. */
    EVICT,
    /** It has ended, or cannot stay on its node until a successor is prepared. */
    RESTART,
    /** It works on a drained node, or a user has restarted its slot. It goes on until its successor can take over. */
    DRAIN,
    /** The update admits its slot now. */
    UPDATE,
    NONE
}
