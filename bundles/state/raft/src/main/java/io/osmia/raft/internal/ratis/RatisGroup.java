package io.osmia.raft.internal.ratis;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.LeaderElectionManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** The group as one instance of Ratis sees it: the members, and requests to change them or the leader. */
public final class RatisGroup {

    private final RaftServer server;
    private final RaftGroupId group;
    private final RaftPeerId self;
    private final ClientId asking = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();

    RatisGroup(RaftServer server, RaftGroupId group, RaftPeerId self) {
        this.server = server;
        this.group = group;
        this.self = self;
    }

    public RaftPeerId self() {
        return self;
    }

    private RaftServer.Division division() throws IOException {
        return server.getDivision(group);
    }

    /** The members, of the newest configuration in the log. */
    public List<RaftPeer> peers() throws IOException {
        return List.copyOf(division().getRaftConf().getCurrentPeers());
    }

    @Nullable
    public RaftPeerId leader() throws IOException {
        return division().getInfo().getLeaderId();
    }

    /** Whether Ratis itself thinks that it leads, and has applied its log. */
    public boolean leads() {
        try {
            return division().getInfo().isLeaderReady();
        } catch (IOException e) {
            return false;
        }
    }

    /** Milliseconds since this member last heard of others: the leader hears of all, a follower only of the leader. */
    public Map<RaftPeerId, Long> silence() throws IOException {
        RoleInfoProto role = division().getInfo().getRoleInfoProto();
        Map<RaftPeerId, Long> silence = new HashMap<>();
        for (ServerRpcProto follower : role.getLeaderInfo().getFollowerInfoList()) {
            silence.put(RaftPeerId.valueOf(follower.getId().getId()), follower.getLastRpcElapsedTimeMs());
        }
        ServerRpcProto leader = role.getFollowerInfo().getLeaderInfo();
        // The id is empty as long as no leader is known.
        if (!leader.getId().getId().isEmpty()) {
            silence.put(RaftPeerId.valueOf(leader.getId().getId()), leader.getLastRpcElapsedTimeMs());
        }
        return silence;
    }

    /** On the leader: how far each follower's log agrees with this one's. */
    public Map<RaftPeerId, Long> matches() throws IOException {
        DivisionInfo info = division().getInfo();
        List<ServerRpcProto> followers = info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        long @Nullable [] indices = info.getFollowerMatchIndices();
        Map<RaftPeerId, Long> matches = new HashMap<>();
        for (int i = 0; indices != null && i < Math.min(indices.length, followers.size()); i++) {
            matches.put(RaftPeerId.valueOf(followers.get(i).getId().getId()), indices[i]);
        }
        return matches;
    }

    /** Changes the members; fails when they are no longer those in {@code from}. */
    public CompletableFuture<RaftClientReply> change(Collection<RaftPeer> from, Collection<RaftPeer> to)
            throws IOException {
        return server.setConfigurationAsync(new SetConfigurationRequest(
                asking,
                self,
                group,
                calls.incrementAndGet(),
                SetConfigurationRequest.Arguments.newBuilder()
                        .setServersInCurrentConf(List.copyOf(from))
                        .setServersInNewConf(List.copyOf(to))
                        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                        .build()));
    }

    /**
     * Hands leadership over.
     *
     * @param to the next leader; null to step down only
     */
    public CompletableFuture<RaftClientReply> transfer(@Nullable RaftPeerId to, long timeoutMillis) throws IOException {
        return server.transferLeadershipAsync(new TransferLeadershipRequest(
                asking, self, group, calls.incrementAndGet(), to, timeoutMillis));
    }

    /**
     * Tells a follower to stand for election with any entry of this term. {@link #transfer} would first wait until it has all entries.
     *
     * @throws IOException unless this member leads
     */
    StartLeaderElectionRequestProto electionRequest(RaftPeerId candidate) throws IOException {
        DivisionInfo info = division().getInfo();
        long term = info.getCurrentTerm();
        if (!info.isLeader() || info.getCurrentTerm() != term) {
            throw new IOException("this manager is no longer the leader");
        }
        return StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(ClientProtoUtils.toRaftRpcRequestProtoBuilder(division().getMemberId(), candidate))
                .setLeaderLastEntry(TermIndex.valueOf(term, 0).toProto())
                .build();
    }

    /** From now on this member does not stand for election. */
    public void pauseElections() throws IOException {
        server.leaderElectionManagementAsync(
                LeaderElectionManagementRequest.newPause(asking, self, group, calls.incrementAndGet()));
    }
}
