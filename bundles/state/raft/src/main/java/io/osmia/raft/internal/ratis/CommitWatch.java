package io.osmia.raft.internal.ratis;

import io.osmia.raft.internal.transport.Peers;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out whether the leader commits its entries, and replaces one that cannot deliver them (rules 8.6.6 and 8.6.7). */
final class CommitWatch {

    private static final Logger LOG = LoggerFactory.getLogger(CommitWatch.class);

    /** Longer than the replacement of a dead connection, and than the handover after a hanging disk. */
    private static final Duration PROBLEM = Duration.ofSeconds(15);

    /** The timeout of a write. Before that, a large entry may still get through a slow link. */
    private static final Duration GIVE_WAY = Duration.ofSeconds(30);

    /** Only every so many rounds call other members. */
    private static final int ROUNDS = 5;

    private final CommitStall own;
    private final RatisGroup group;

    /** Null for a sole member. */
    private final @Nullable Peers peers;

    private volatile boolean leaderStalled;

    // only the lifecycle thread uses the following
    private long round;
    private long term;

    CommitWatch(CommitStall own, RatisGroup group, @Nullable Peers peers) {
        this.own = own;
        this.group = group;
        this.peers = peers;
    }

    /** Thread-safe. */
    boolean isLeaderStalled() {
        return leaderStalled;
    }

    /** Whether this member has had uncommitted entries since an earlier round, without any commit. */
    boolean isWaiting() {
        return own.length().isPositive();
    }

    /** Call it once a second. Does not wait for other members. */
    void round(RaftServer.Division member, List<RaftPeer> others) {
        DivisionInfo info = member.getInfo();
        RaftLog log = member.getRaftLog();
        if (term != info.getCurrentTerm()) {
            term = info.getCurrentTerm();
            leaderStalled = false;
        }
        own.observe(term, log.getLastCommittedIndex(), log.getNextIndex() - 1);
        if (info.isLeader()) {
            leaderStalled = isProblem(own.length());
        }
        round++;
        if (peers == null || round % ROUNDS != 0) {
            return;
        }
        if (info.isLeader() && own.length().compareTo(GIVE_WAY) >= 0) {
            Thread.ofVirtual().name("raft-give-way").start(() -> giveWay(others, peers));
        }
        for (RaftPeer other : others) {
            if (other.getId().equals(info.getLeaderId())) {
                peers.stall(other).thenAccept(stall -> leaderStalled = isProblem(stall));
            }
        }
    }

    private static boolean isProblem(Duration stall) {
        return stall.compareTo(PROBLEM) >= 0;
    }

    /** A follower that is stalled too has got the entries, so its disk may be the cause, and another leader would do no better. */
    private void giveWay(List<RaftPeer> others, Peers calls) {
        List<RaftPeer> healthy = others.stream().filter(follower -> isHealthy(follower, calls)).toList();
        if (healthy.size() <= (others.size() + 1) / 2 || !isProblem(own.length())) {
            return;
        }
        LOG.warn(
                "raft: the followers have received no entry for {} s, so this manager asks them to elect another leader",
                own.length().toSeconds());
        try {
            Map<RaftPeerId, Long> matches = group.matches();
            RaftPeer successor =
                    Collections.max(healthy, Comparator.comparing(peer -> matches.getOrDefault(peer.getId(), 0L)));
            calls.callElection(successor, group.electionRequest(successor.getId()));
        } catch (IOException e) {
            LOG.info("raft: no follower has begun the election: {}", e.getMessage());
        }
    }

    private static boolean isHealthy(RaftPeer follower, Peers calls) {
        return calls.stall(follower).thenApply(stall -> !isProblem(stall)).exceptionally(_ -> false).join();
    }
}
