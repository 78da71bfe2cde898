package io.osmia.raft.internal.disk;

import io.osmia.raft.RaftIdentity;
import io.osmia.roles.Membership.Member;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * A member's name in Ratis: raft id in hex, a dot, node id. So the configuration in the log is enough to map members to
 * nodes, like the member records of rule 8.2.4.
 */
public record PeerName(long raftId, String nodeId) {

    public static PeerName of(RaftIdentity identity) {
        return new PeerName(identity.raftId(), identity.nodeId());
    }

    public static PeerName of(Member member) {
        return new PeerName(member.raftId(), member.nodeId());
    }

    public static PeerName parse(RaftPeerId id) {
        String text = id.toString();
        int dot = text.indexOf('.');
        if (dot < 0) {
            throw new IllegalArgumentException("'" + text + "' is no raft member's name");
        }
        return new PeerName(Long.parseUnsignedLong(text.substring(0, dot), 16), text.substring(dot + 1));
    }

    public RaftPeerId peerId() {
        return RaftPeerId.valueOf(Long.toHexString(raftId) + "." + nodeId);
    }
}
