package io.osmia.http.server;

import io.grpc.Context;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpVersion;
import io.osmia.http.HttpException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the requests of one connection, one after the other, on a virtual thread. */
final class HttpConnection extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** In bytes. Docker clients put the ids of all services into one query. */
    static final int LONGEST_LINE = 256 << 10;

    static final int LARGEST_HEADERS = 64 << 10;

    /** Longest wait for a request, or for the next part of its body. */
    static final Duration IDLE = Duration.ofMinutes(5);

    private final Channel channel;
    private final Inbound inbound;
    private final SocketHandler handler;
    private final SocketHandler.Peer peer;
    private final Thread thread = Thread.ofVirtual().name("osmia-http").unstarted(this::serve);

    private HttpConnection(Channel channel, SocketHandler handler, SocketHandler.Peer peer) {
        this.peer = peer;
        this.channel = channel;
        this.inbound = new Inbound(channel, handler.share(peer));
        this.handler = handler;
    }

    /** Call this before the channel delivers its first bytes. */
    static void install(Channel channel, SocketHandler handler, SocketHandler.Peer peer) {
        HttpConnection connection = new HttpConnection(channel, handler, peer);
        channel.pipeline().addLast(
                connection.inbound.memory(),
                new HttpServerCodec(new HttpDecoderConfig()
                        .setMaxInitialLineLength(LONGEST_LINE)
                        .setMaxHeaderSize(LARGEST_HEADERS)
                        .setMaxChunkSize(64 << 10)),
                new HttpServerExpectContinueHandler(),
                connection.inbound,
                connection);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        thread.start();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        thread.interrupt();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inbound.add(new Inbound.End());
            if (!inbound.isRaw()) {
                var _ = context.executor().schedule(() -> channel.close(), handler.linger().toMillis(),
                        TimeUnit.MILLISECONDS);
            }
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("an HTTP connection has failed", cause);
        var _ = channel.close();
    }

    private void serve() {
        try {
            boolean open = true;
            while (open) {
                open = answerNext();
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("an HTTP connection has ended", e);
        } finally {
            inbound.memory().release();
            if (channel.isOpen()) {
                channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
            }
        }
    }

    private boolean answerNext() throws IOException, InterruptedException {
        Inbound.Part next;
        try {
            next = inbound.take(IDLE);
        } catch (HttpException malformed) {
            // The answer to a request of HTTP/1.0 closes the connection.
            new Exchange(channel, inbound, new DefaultHttpRequest(HttpVersion.HTTP_1_0, HttpMethod.GET, "/"),
                    Optional::empty).refuse(malformed.status(), String.valueOf(malformed.getMessage()));
            return false;
        }
        return next instanceof Inbound.Head head
                && answer(new Exchange(channel, inbound, head.request(), () -> handler.openApi(peer)));
    }

    private boolean answer(Exchange exchange) throws IOException, InterruptedException {
        Context.CancellableContext calls = Context.ROOT.withCancellation();
        Context former = calls.attach();
        try {
            exchange.validate();
            handler.handle(exchange);
        } catch (HttpException e) {
            exchange.refuse(e.status(), String.valueOf(e.getMessage()));
        } catch (IOException e) {
            exchange.refuse(500, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            if (channel.isActive()) {
                LOG.error("the answer to an HTTP request has failed", e);
            }
            exchange.refuse(500, "internal error, see the log of the node: " + e);
        } finally {
            calls.detachAndCancel(former, null);
            exchange.release();
        }
        return exchange.finish();
    }
}
