package io.osmia.raft.internal.transport;

import io.osmia.raft.internal.disk.RatisField;
import java.io.IOException;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;

/** Finds the channel on which Ratis sends entries and votes to a member. */
final class RatisChannels {

    private RatisChannels() {}

    /** @throws IOException when Ratis is closed */
    static ManagedChannel to(RaftPeer member, RaftServerRpc rpc) throws IOException {
        Object client = ((RaftServerRpcWithProxy<?, ?>) rpc).getProxies().computeIfAbsent(member).get();
        try {
            return (ManagedChannel) RatisField.CHANNEL.read(client);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e); // RatisFieldTest ensures that the field exists
        }
    }
}
