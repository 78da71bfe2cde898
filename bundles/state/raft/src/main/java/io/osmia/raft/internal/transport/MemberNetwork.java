package io.osmia.raft.internal.transport;

import io.osmia.raft.Exclusion;
import io.osmia.roles.Credentials;
import io.osmia.roles.Membership;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerRpc;

/** The network side of one instance of Ratis: its threads, its senders of entries, and Osmia's own calls. Thread-safe. */
public final class MemberNetwork implements AutoCloseable {

    final RaftEventLoops loops = new RaftEventLoops();
    final Appenders appenders = new Appenders();
    private final Peers peers;

    /** @param patienceMillis see {@link Peers} */
    public MemberNetwork(Credentials credentials, Exclusion excluded, long patienceMillis) {
        peers = new Peers(credentials, excluded, patienceMillis, loops);
    }

    public Peers peers() {
        return peers;
    }

    /** After an outage gRPC would refuse the requests for votes for up to two minutes, without an attempt to connect. */
    public void endBackoff(Collection<RaftPeer> members, RaftServerRpc rpc) throws IOException {
        for (RaftPeer member : members) {
            RatisChannels.to(member, rpc).resetConnectBackoff();
        }
    }

    /** Call it once a second. */
    public void probeNewcomers() {
        appenders.probeNewcomers(peers);
    }

    /** By node id; empty unless this member leads. */
    public Map<String, Membership.CatchUp> catchUps() {
        return appenders.catchUps();
    }

    /** Stops the threads. Call it after the {@link #peers} and Ratis are closed. */
    @Override
    public void close() {
        loops.stop();
    }
}
