package io.osmia.raft.internal.transport;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** The senders of log entries to the followers, one for each, while this member leads. Thread-safe. */
final class Appenders {

    private final List<Appender> made = new CopyOnWriteArrayList<>();

    LogAppender make(RaftServer.Division division, LeaderState state, FollowerInfo follower) {
        made.removeIf(former -> !former.isRunning());
        Appender appender = new Appender(division, state, follower);
        made.add(appender);
        return appender;
    }

    /**
     * Sends the commit index to the followers at once. Otherwise a read on a follower would wait up to a quarter of a
     * second for the next entry or heartbeat.
     */
    void tellCommit() {
        made.forEach(Appender::tellCommit);
    }

    private static final class Appender extends GrpcLogAppender {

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

        void tellCommit() {
            if (isRunning() && getFollower().getCommitIndex() < getRaftLog().getLastCommittedIndex()) {
                triggerHeartbeat();
            }
        }
    }
}
