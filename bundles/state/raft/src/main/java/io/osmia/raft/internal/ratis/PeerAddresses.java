package io.osmia.raft.internal.ratis;

import io.osmia.raft.internal.disk.RatisField;
import io.osmia.text.HostPort;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.PeerProxyMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes Ratis connect to the current addresses of members. Ratis keeps the first address of a member for as long as it
 * runs, and has no interface to change it.
 */
public final class PeerAddresses {

    private static final Logger LOG = LoggerFactory.getLogger(PeerAddresses.class);

    private final RaftServer server;
    private final RaftPeerId self;

    PeerAddresses(RaftServer server, RaftPeerId self) {
        this.server = server;
        this.self = self;
    }

    /**
     * The member with an address that others can dial. A stored group can have the wildcard on which a member listened;
     * the host of its remote API takes that place.
     */
    public static RaftPeer usable(RaftPeer peer) {
        String api = peer.getClientAddress();
        if (api == null || api.isEmpty() || peer.getAddress().isEmpty()) {
            return peer;
        }
        HostPort stored = HostPort.parse(peer.getAddress());
        return stored.isWildcard()
                ? RaftPeer.newBuilder(peer).setAddress(stored.withHost(HostPort.parse(api).host()).toString()).build()
                : peer;
    }

    /**
     * Sets the present members; not for several threads at a time. Takes a while when a member has moved, since the
     * connection to its former address is closed.
     */
    void are(Collection<RaftPeer> peers) {
        if (server.getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> rpc) {
            dial(rpc.getProxies(), self, peers);
        }
    }

    void reconnect(Collection<RaftPeer> peers) {
        if (server.getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> rpc) {
            peers.stream().map(RaftPeer::getId).filter(id -> !id.equals(self)).forEach(rpc.getProxies()::resetProxy);
        }
    }

    /** @param self not dialed, so its address does not matter; while the raft port is new, the log may have a former one */
    static <P extends Closeable> void dial(PeerProxyMap<P> connections, RaftPeerId self, Collection<RaftPeer> peers) {
        for (RaftPeer peer : peers) {
            if (!peer.getId().equals(self)) {
                dial(connections, peer);
            }
        }
    }

    private static <P extends Closeable> void dial(PeerProxyMap<P> connections, RaftPeer peer) {
        try {
            Map<?, ?> byMember = (Map<?, ?>) RatisField.CONNECTIONS.read(connections);
            P former;
            // Under this lock Ratis replaces a failed connection, with its former address.
            synchronized (RatisField.CONNECTIONS_LOCK.read(connections)) {
                Object connection = byMember.get(peer.getId());
                if (connection == null
                        || !(RatisField.CONNECTION_PEER.read(connection) instanceof RaftPeer before)
                        || String.valueOf(peer.getAddress()).equals(before.getAddress())) {
                    return;
                }
                LOG.info("raft: member {} is now at {}, was at {}", peer.getId(), peer.getAddress(),
                        before.getAddress());
                former = connections.getProxy(peer.getId());
                byMember.remove(peer.getId());
                connections.computeIfAbsent(peer);
            }
            former.close();
        } catch (ReflectiveOperationException | IOException e) {
            LOG.warn(
                    "raft: cannot switch to the new address of member {}, {}; restart this manager to use it: {}",
                    peer.getId(),
                    peer.getAddress(),
                    e.toString());
        }
    }
}
