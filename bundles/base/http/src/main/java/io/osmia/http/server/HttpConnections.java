package io.osmia.http.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.osmia.http.HttpException;
import io.osmia.text.HostPort;
import io.osmia.transport.Handshakes;
import io.osmia.transport.liveness.TcpKeepalive;
import io.osmia.transport.memory.MemoryShare;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The open connections of one socket, and their event loop. */
final class HttpConnections {

    /** Limit of connections, and thereby of open streams. As many again are told so; further ones are closed. */
    static final int MOST = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(HttpConnections.class);
    private static final int STOP_SECONDS = 2;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("osmia-http-io", true), NioIoHandler.newFactory());
    private final Handshakes handshakes = new Handshakes(LOG::warn);
    private final @Nullable MachineTls tls;
    private final SocketHandler handler;
    private int open; // only used by the event loop

    HttpConnections(@Nullable MachineTls tls, SocketHandler handler) {
        this.tls = tls;
        this.handler = handler;
    }

    void add(SocketChannel accepted) throws IOException {
        try {
            boolean tcp = accepted.getLocalAddress() instanceof InetSocketAddress;
            if (tcp) {
                TcpKeepalive.ACCEPTED.enable(accepted);
            }
            Channel channel = tcp ? new NioSocketChannel(accepted) : new UnixChannel(accepted);
            SslHandler handshake = tls == null ? null : tls.context().newHandler(channel.alloc());
            channel.pipeline().addLast(new ChannelInitializer<>() {
                @Override
                protected void initChannel(Channel registered) {
                    if (handshake == null) {
                        serve(registered, new SocketHandler.Peer(List.of(), address(registered)));
                    } else {
                        secure(registered, handshake);
                    }
                }
            });
            var _ = loop.register(channel);
        } catch (IOException | RuntimeException e) {
            accepted.close();
            throw e;
        }
    }

    /** A connection only counts once its client is identified; {@link Handshakes} limits the others. */
    private void secure(Channel channel, SslHandler handshake) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote)
                || !handshakes.admit(remote, channel::close)) {
            var _ = channel.close();
            return;
        }
        channel.pipeline().addLast(handshake, new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                handshakes.failed(remote, cause);
                var _ = channel.close();
            }
        });
        handshake.handshakeFuture().addListener(outcome -> {
            handshakes.finished(remote);
            if (outcome.isSuccess()) {
                serve(channel, new SocketHandler.Peer(chain(handshake.engine()), address(channel)));
            }
        });
    }

    private static List<X509Certificate> chain(SSLEngine engine) throws SSLPeerUnverifiedException {
        return engine.getNeedClientAuth()
                ? Stream.of(engine.getSession().getPeerCertificates()).map(X509Certificate.class::cast).toList()
                : List.of();
    }

    static String address(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                ? new HostPort(remote.getAddress().getHostAddress(), remote.getPort()).toString()
                : "";
    }

    private void serve(Channel channel, SocketHandler.Peer peer) {
        if (open >= 2 * MOST || !channel.isOpen()) {
            var _ = channel.close();
            return;
        }
        HttpConnection.install(channel, ++open > MOST ? new Full() : handler, peer);
        channel.closeFuture().addListener(_ -> open--);
    }

    void close() {
        loop.shutdownGracefully(0, STOP_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly(STOP_SECONDS, TimeUnit.SECONDS);
    }

    private static final class Full implements SocketHandler {

        @Override
        public void handle(Exchange exchange) throws HttpException {
            exchange.closeAfterwards();
            throw new HttpException(
                    503, "this socket has " + MOST + " open connections, which is the limit; close some of them first");
        }

        @Override
        public MemoryShare share(Peer peer) {
            return MemoryShare.ANONYMOUS;
        }

        @Override
        public Optional<io.grpc.Channel> openApi(Peer peer) {
            return Optional.empty();
        }
    }
}
