package io.osmia.roles;

import java.util.List;
import java.util.Optional;

/** The managers of the cluster as raft sees them. */
public interface Membership {

    /** All members including this one, ordered by raft id. */
    List<Member> members();

    /**
     * The listener is called after each change of the list, on a thread that must not be blocked; close the result to
     * unregister it.
     */
    Registration onChange(Runnable listener);

    /** The members that have not answered this manager's last call at their raft address, whoever leads. */
    default List<Member> unreached() {
        return List.of();
    }

    /** The leader, as far as this manager knows. */
    default Optional<Member> leader() {
        return members().stream().filter(Member::leader).findFirst();
    }

    /**
     * @param raftId raft id, positive, never reused (rule 8.1.1)
     * @param nodeId node id
     * @param address advertised address of the remote API, host:port
     * @param raftAddress advertised address of the raft port, host:port; empty for a single manager that has none
     * @param leader whether it is the leader
     * @param reachable whether it has answered recently (rule 8.5.4)
     */
    record Member(
            long raftId, String nodeId, String address, String raftAddress, boolean leader, boolean reachable) {}
}
