package io.osmia.raft.internal.transport;

import io.osmia.raft.internal.disk.PeerName;
import io.osmia.roles.Membership;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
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

    void probeNewcomers(Peers peers) {
        made.forEach(appender -> appender.probeIfJoining(peers));
    }

    Map<String, Membership.CatchUp> catchUps() {
        Map<String, Membership.CatchUp> byNode = new HashMap<>();
        for (Appender appender : made) {
            appender.catchUp()
                    .ifPresent(progress -> byNode.put(PeerName.parse(appender.getFollowerId()).nodeId(), progress));
        }
        return byNode;
    }
}
