package io.osmia.raft.internal.transport;

import io.osmia.roles.Membership;
import java.time.Duration;
import java.util.Optional;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;

/** The sender of log entries and snapshots to one follower. */
final class Appender extends GrpcLogAppender {

    /** Ratis removes a pending request a moment before it counts the reply. */
    private static final Duration REPLY_LOST = Duration.ofSeconds(1);

    private final SnapshotSender snapshots = new SnapshotSender(this);
    private final JoinProgress join = new JoinProgress(this, snapshots);

    /** Whether the present round began with a snapshot. Only the sender's thread uses this field. */
    private boolean neededSnapshot;

    /** The last time at which no acknowledgement was missing. Only the sender's thread uses this field. */
    private long accountedAt = System.nanoTime();

    Appender(RaftServer.Division division, LeaderState state, FollowerInfo follower) {
        super(division, state, follower);
    }

    /**
     * Wakes the sender only when there is something to send. Ratis wakes every sender at each reply and each commit, most
     * of the time for nothing, which costs several changes of threads for each write.
     */
    @Override
    public void notifyLogAppender() {
        if (shouldSendAppendEntries()) {
            super.notifyLogAppender();
        }
    }

    /** Sends the snapshot here, and returns none: Ratis asks this before each request, and its own transfer cannot be overridden. */
    @Override
    public @Nullable SnapshotInfo shouldInstallSnapshot() {
        SnapshotInfo snapshot = super.shouldInstallSnapshot();
        neededSnapshot = snapshot != null;
        if (snapshot != null) {
            try {
                snapshots.send(snapshot);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }
        return null;
    }

    /** Only a heartbeat follows a snapshot, since the transfer may have failed. */
    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        repeatAfterLostReply();
        return super.newAppendEntriesRequest(callId, heartbeat || neededSnapshot);
    }

    /**
     * Sends the last entry again if its acknowledgement was lost with a connection. The reply to a heartbeat acknowledges nothing, and the
     * proposer appends no further entry before a commit, so the leader would wait for ever.
     */
    private void repeatAfterLostReply() {
        FollowerInfo follower = getFollower();
        long lastSent = follower.getNextIndex() - 1;
        boolean missing = !hasPendingDataRequests() && lastSent > follower.getMatchIndex()
                && lastSent > getRaftLog().getLastCommittedIndex() && lastSent == getRaftLog().getNextIndex() - 1;
        long now = System.nanoTime();
        if (!missing) {
            accountedAt = now;
        } else if (now - accountedAt >= REPLY_LOST.toNanos()) {
            accountedAt = now;
            follower.setNextIndex(lastSent);
        }
    }

    void tellCommit() {
        if (isRunning() && getFollower().getCommitIndex() < getRaftLog().getLastCommittedIndex()) {
            triggerHeartbeat();
        }
    }

    void probeIfJoining(Peers peers) {
        join.probe(peers);
    }

    Optional<Membership.CatchUp> catchUp() {
        return snapshots.progress().or(join::ofLog);
    }
}
