package io.osmia.raft.internal.members;

import io.osmia.raft.internal.disk.PeerName;
import io.osmia.raft.internal.lifecycle.ManagedLog;
import io.osmia.raft.internal.ratis.PeerAddresses;
import io.osmia.raft.internal.ratis.RatisGroup;
import io.osmia.raft.internal.ratis.RatisServer;
import io.osmia.roles.Membership.Member;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/** The members of the raft group as this manager sees them. */
public final class Members {

    /** A member that was not heard of for longer counts as unreachable, unless it is only slow (rule 8.5.4). */
    static final long SILENCE_MILLIS = 2_000;

    private final ManagedLog log;
    private final Supplier<Member> self;
    private final Supplier<View> view;

    public Members(ManagedLog log, Supplier<Member> self, Supplier<View> view) {
        this.log = log;
        this.self = self;
        this.view = view;
    }

    /** All members, in the order of their raft ids. This manager is missing until the others have added it. */
    public List<Member> list() {
        RatisServer server = log.server();
        if (server == null || server.alone()) {
            return List.of(self.get());
        }
        try {
            return of(server);
        } catch (IOException e) {
            return List.of(self.get());
        }
    }

    private List<Member> of(RatisServer server) throws IOException {
        RatisGroup group = server.members();
        @Nullable RaftPeerId leader = group.leader();
        Map<RaftPeerId, Long> silence = group.silence();
        return group.peers().stream()
                .map(peer -> member(peer, peer.getId().equals(leader),
                        leader == null ? server.probes().answered(peer.getId()).orElse(false)
                                : reachable(server, peer.getId(), leader, silence)))
                .sorted(Comparator.comparingLong(Member::raftId))
                .toList();
    }

    /**
     * Only the leader hears from all members. A follower reports another follower as reachable while the leader is, unless
     * that one is lost.
     */
    private boolean reachable(RatisServer server, RaftPeerId peer, RaftPeerId leader, Map<RaftPeerId, Long> silence) {
        if (!silence.containsKey(peer) && isLost(server, peer)) {
            return false;
        }
        RaftPeerId heard = silence.containsKey(peer) ? peer : leader;
        return silence.get(heard) instanceof Long millis && (millis <= SILENCE_MILLIS || !server.hasGivenUp(heard));
    }

    /** A failed probe alone may be a slow answer, or a fault between two followers. */
    private boolean isLost(RatisServer server, RaftPeerId peer) {
        return !server.probes().answered(peer).orElse(true)
                && view.get().get(Table.NODES, PeerName.parse(peer).nodeId()) instanceof Node node
                && node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    private Member member(RaftPeer peer, boolean leads, boolean reachable) {
        PeerName name = PeerName.parse(peer.getId());
        Member own = self.get();
        if (name.raftId() == own.raftId()) {
            return new Member(own.raftId(), own.nodeId(), own.address(), own.raftAddress(), leads, true);
        }
        return new Member(
                name.raftId(),
                name.nodeId(),
                text(peer.getClientAddress()),
                text(PeerAddresses.usable(peer).getAddress()),
                leads,
                reachable);
    }

    private static String text(@Nullable String address) {
        return address == null ? "" : address;
    }

    /** The members that have not answered this manager's last call at their raft address. */
    public List<Member> unreached() {
        RatisServer server = log.server();
        return server == null ? List.of()
                : list().stream().filter(member -> !server.probes().answered(PeerName.of(member).peerId()).orElse(true))
                        .toList();
    }

    /** Whether the configuration has an address that {@link PeerAddresses#usable} corrects. */
    public boolean hasWildcards() {
        List<RaftPeer> stored = log.members();
        return PeerListChange.differs(stored, stored.stream().map(PeerAddresses::usable).toList());
    }

    /** Whether the configuration has this member with its present addresses. */
    public boolean announced() {
        Member own = self.get();
        Optional<RaftPeer> peer = log.members().stream()
                .filter(p -> PeerName.parse(p.getId()).raftId() == own.raftId())
                .findFirst();
        return peer.isPresent()
                && own.address().equals(text(peer.get().getClientAddress()))
                && own.raftAddress().equals(text(peer.get().getAddress()));
    }
}
