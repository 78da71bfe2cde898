package io.osmia.orchestrator.internal.roles;

/** A change of the raft group that the role manager wants. */
sealed interface MemberRequest {

    /** Raft id of the member that is to leave. */
    long raftId();

    String nodeId();

    /** Takes the member out of the group. */
    record Evict(long raftId, String nodeId) implements MemberRequest {}

    /** Transfers the leadership, because the member to remove is this leader. The next leader removes it. */
    record TransferLeadership(long raftId, String nodeId) implements MemberRequest {}
}
