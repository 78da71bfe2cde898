package io.osmia.raft.internal.members;

import io.osmia.raft.internal.lifecycle.ManagedLog;
import io.osmia.raft.internal.ratis.RatisServer;
import io.osmia.raft.node.RaftNode;
import io.osmia.roles.Membership.Member;
import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;

/**
 * A membership change that fails after one of two new members has got the log, since the other new member does not
 * exist.
 */
public final class HalfWay {

    private HalfWay() {}

    /** Attempts the change, and returns its exception. */
    public static Throwable failure(RaftNode leader, Member self, Member newcomer, Member missing) throws Exception {
        Field field = RaftNode.class.getDeclaredField("log");
        field.setAccessible(true);
        ManagedLog log = (ManagedLog) field.get(leader);
        RatisServer server = log.server();
        List<RaftPeer> from = server.members().peers();
        List<RaftPeer> to = new PeerListChange(new PeerListChange(from, self).with(newcomer), self).with(missing);
        server.dial(() -> to);
        return server.members()
                .change(from, to)
                .handle((reply, cause) -> cause)
                .get(60, TimeUnit.SECONDS);
    }
}
