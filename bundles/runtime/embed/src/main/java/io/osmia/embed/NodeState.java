package io.osmia.embed;

/**
 * The state of an embedded node at one moment.
 *
 * @param id the node's id in the cluster; empty until the node has founded or joined one
 * @param failure why the node cannot work; empty while it works, and after a stop that was requested
 */
public record NodeState(Phase phase, Role role, String id, String failure) {

    /** A node passes the phases in this order. A start that fails or is stopped leaves out {@link #READY}. */
    public enum Phase {
        STARTING,
        /**
         * The node has its plugins and has registered with the leader; a manager accepts commands. The phase stays when the
         * cluster loses its leader later.
         */
        READY,
        STOPPING,
        /** Ports and state directory are free. */
        ENDED
    }

    /** Each role includes the duties of the one before. */
    public enum Role {
        /** The node has no certificate yet, or has stopped. */
        NONE,
        WORKER,
        /** A member of the raft group whose store has caught up with the leader's; until then a manager counts as a worker. */
        MANAGER,
        LEADER
    }

    public boolean isManager() {
        return role == Role.MANAGER || role == Role.LEADER;
    }

    public boolean isLeader() {
        return role == Role.LEADER;
    }
}
