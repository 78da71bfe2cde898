package io.osmia.listener.server;

import io.grpc.HandlerRegistry;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.osmia.listener.calls.RequestMemory;
import io.osmia.transport.Handshakes;
import io.osmia.transport.liveness.TcpKeepalive;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One gRPC server. Its services are looked up anew for each call. */
public final class GrpcListener {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcListener.class);

    /** Largest request, in bytes. */
    static final int LARGEST_MESSAGE = 4 << 20;

    /**
     * Flow control window in bytes. A fixed size avoids gRPC's bandwidth estimation, which sends a ping for each
     * message.
     */
    private static final int WINDOW = 1 << 20;

    /** Limit in bytes for all metadata of a call. */
    private static final int LARGEST_HEADERS = 16 << 10;

    /**
     * Limit of concurrent calls per connection. The connection of another manager carries the streams of all agents
     * that are connected to it.
     */
    private static final int MOST_CALLS = 16_384;

    private static final int HARD_STOP_SECONDS = 1;

    /** Shortest interval at which clients may send keep-alive pings. */
    private static final int KEEP_ALIVE_SECONDS = 10;

    private final Server server;

    private GrpcListener(Server server) {
        this.server = server;
    }

    /**
     * @param interceptors outermost first
     */
    public static GrpcListener start(
            SocketAddress address,
            Class<? extends ServerChannel> channel,
            Negotiation negotiation,
            EventLoops loops,
            HandlerRegistry handlers,
            ServerTransportFilter callers,
            List<ServerInterceptor> interceptors)
            throws IOException {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(address, negotiation.credentials())
                .channelType(channel)
                .bossEventLoopGroup(loops.io())
                .workerEventLoopGroup(loops.io())
                .maxInboundMessageSize(LARGEST_MESSAGE)
                .addStreamTracerFactory(RequestMemory.FOR_EACH_CALL)
                .flowControlWindow(WINDOW)
                .withChildOption(ChannelOption.SO_KEEPALIVE, keepAlive(channel))
                .maxInboundMetadataSize(LARGEST_HEADERS)
                .maxConcurrentCallsPerConnection(MOST_CALLS)
                .handshakeTimeout(Handshakes.SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
        if (address instanceof InetSocketAddress) {
            TcpKeepalive.ACCEPTED
                    .forEachOption((option, value) -> builder.withChildOption(NioChannelOption.of(option), value));
        }
        CallThreads threads = new CallThreads();
        return start(
                builder.addTransportFilter(callers).directExecutor().callExecutor(threads),
                handlers,
                Stream.concat(Stream.of(threads), interceptors.stream()).toList());
    }

    /** Starts an in-process server, which is reached by its name. */
    public static GrpcListener start(
            String name, EventLoops loops, HandlerRegistry handlers, List<ServerInterceptor> interceptors)
            throws IOException {
        return start(InProcessServerBuilder.forName(name).executor(loops.calls()), handlers, interceptors);
    }

    private static GrpcListener start(
            ServerBuilder<?> builder, HandlerRegistry handlers, List<ServerInterceptor> interceptors)
            throws IOException {
        builder.fallbackHandlerRegistry(handlers);
        interceptors.reversed().forEach(builder::intercept); // the interceptor that is added last runs first
        return new GrpcListener(builder.build().start());
    }

    /**
     * Overrides a default of gRPC: unix sockets do not support this option, and each connection would log a warning.
     */
    private static @Nullable Boolean keepAlive(Class<? extends ServerChannel> channel) {
        return channel == NioServerDomainSocketChannel.class ? null : Boolean.TRUE;
    }

    public List<? extends SocketAddress> addresses() {
        return server.getListenSockets();
    }

    /** Refuses new calls from now on. */
    public void beginStop() {
        server.shutdown();
    }

    /** Cancels the calls in progress and waits for the end of the server. */
    public void finishStop() throws InterruptedException {
        server.shutdownNow();
        if (!server.awaitTermination(HARD_STOP_SECONDS, TimeUnit.SECONDS)) {
            LOG.warn("the gRPC server on {} has not ended {} s after it was told to", addresses(), HARD_STOP_SECONDS);
        }
    }
}
