package io.osmia.listener.http.internal;

import io.grpc.ManagedChannel;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.osmia.listener.http.HttpException;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The open connections of one socket, and their event loop. */
final class HttpConnections {

    /** Limit of connections, and thereby of open streams. As many again are told so; further ones are closed. */
    static final int MOST = 1_024;

    private static final int STOP_SECONDS = 2;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("osmia-http-io", true), NioIoHandler.newFactory());
    private final AtomicInteger open = new AtomicInteger();
    private final Entrance entrance;

    HttpConnections(Entrance entrance) {
        this.entrance = entrance;
    }

    void add(SocketChannel accepted) throws IOException {
        if (open.get() >= 2 * MOST) {
            accepted.close();
            return;
        }
        Channel channel = new NioDomainSocketChannel(accepted);
        HttpConnection.install(channel, open.incrementAndGet() > MOST ? new Full() : entrance);
        var _ = loop.register(channel);
        channel.closeFuture().addListener(_ -> open.decrementAndGet());
    }

    void close() {
        loop.shutdownGracefully(0, STOP_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly(STOP_SECONDS, TimeUnit.SECONDS);
    }

    private static final class Full implements Entrance {

        @Override
        public void handle(Exchange exchange) throws HttpException {
            exchange.closeAfterwards();
            throw new HttpException(
                    503, "this socket has " + MOST + " open connections, which is the limit; end some of them first");
        }

        @Override
        public Optional<ManagedChannel> openApi() {
            return Optional.empty();
        }
    }
}
