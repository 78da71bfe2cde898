package io.osmia.raft;

/**
 * The member that a directory's raft state belongs to.
 *
 * @param clusterId id of the cluster; equals the organization of the node's certificate
 * @param raftId raft id, positive, never reused (rule 8.1.1)
 * @param nodeId node id
 */
public record RaftIdentity(String clusterId, long raftId, String nodeId) {

    public RaftIdentity {
        if (raftId <= 0 || clusterId.isEmpty() || nodeId.isEmpty()) {
            throw new IllegalArgumentException(
                    "no raft identity: cluster '" + clusterId + "', raft id " + raftId + ", node '" + nodeId + "'");
        }
    }

}
