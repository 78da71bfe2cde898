package io.osmia.transport.liveness;

import io.grpc.ManagedChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.socket.nio.NioSocketChannel;
import org.jspecify.annotations.Nullable;

/** Makes the sockets of one gRPC channel, each with a {@link ConnectionWatch}. */
public final class WatchedSockets implements ChannelFactory<Channel> {

    private final ConnectionUse use;
    private volatile @Nullable ManagedChannel channel;

    public WatchedSockets(ConnectionUse use) {
        this.use = use;
    }

    /** Takes and returns the channel that was built with this factory. */
    public ManagedChannel usedBy(ManagedChannel built) {
        channel = built;
        return built;
    }

    @Override
    public Channel newChannel() {
        Channel socket = new NioSocketChannel();
        Http2Pings.addTo(socket, use, this::bypass);
        return socket;
    }

    private void bypass() {
        if (channel instanceof ManagedChannel built) {
            built.enterIdle();
        }
    }
}
