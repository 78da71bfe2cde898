package io.osmia.raft.internal.transport;

import io.osmia.transport.liveness.TcpKeepalive;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoop;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioSocketChannel;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;

/** The network threads of one member. Ratis has no settings for the sockets that it dials, so they are set up when they register here. */
final class RaftEventLoops extends NioEventLoopGroup {

    /** With several threads, a TLS handshake seldom delays a heartbeat. */
    private static final int THREADS = 4;

    /** Without a limit, TCP would resend a lost packet after ever longer pauses. */
    private static final int CONNECT_MILLIS = 3_000;

    RaftEventLoops() {
        super(THREADS, new DefaultThreadFactory("raft-network", true));
    }

    /** Lets the raft port use these threads. Its keepalive ends the connections of members that are gone. */
    NettyServerBuilder serve(NettyServerBuilder port) {
        TcpKeepalive.ACCEPTED
                .forEachOption((option, value) -> port.withChildOption(NioChannelOption.of(option), value));
        return port.channelType(NioServerSocketChannel.class).bossEventLoopGroup(this).workerEventLoopGroup(this);
    }

    /** gRPC registers its socket with the loop that it gets here, and Netty's class of loops is final. */
    @Override
    public EventLoop next() {
        EventLoop loop = super.next();
        return (EventLoop) Proxy.newProxyInstance(EventLoop.class.getClassLoader(), new Class<?>[] {EventLoop.class},
                (_, method, arguments) -> {
                    if (method.getName().equals("register") && arguments[0] instanceof NioSocketChannel socket) {
                        watchIfDialed(socket);
                    }
                    try {
                        return method.invoke(loop, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNullElse(e.getCause(), e);
                    }
                });
    }

    private static void watchIfDialed(NioSocketChannel socket) {
        if (socket.parent() == null) {
            socket.config().setConnectTimeoutMillis(CONNECT_MILLIS);
            Http2Pings.addTo(socket);
        }
    }

    /** Closes the remaining sockets, without waiting for that. */
    void stop() {
        shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
