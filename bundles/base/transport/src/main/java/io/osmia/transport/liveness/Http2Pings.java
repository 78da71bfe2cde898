package io.osmia.transport.liveness;

import static io.osmia.transport.liveness.ConnectionWatch.BYTES_PER_PING;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Settings;

/**
 * Connects a {@link ConnectionWatch} to the client side of an HTTP/2 connection. The ping is an empty SETTINGS frame, which each server
 * has to acknowledge. gRPC servers close a connection that sends frequent PING frames.
 */
final class Http2Pings extends ChannelDuplexHandler implements ConnectionWatch.Connection {

    private final Runnable bypass;
    private final ChannelHandlerContext http2;
    private final ConnectionWatch watch;

    private Http2Pings(ChannelHandlerContext http2, ConnectionUse use, Runnable bypass) {
        this.http2 = http2;
        this.bypass = bypass;
        this.watch = new ConnectionWatch(this, http2.channel().remoteAddress(), use, http2.executor());
    }

    /** Watches a new socket from its first HTTP/2 frame on. The TLS handshake has a timeout of its own. */
    static void addTo(Channel socket, ConnectionUse use, Runnable bypass) {
        // HTTP/2 writes up to the high mark between two flushes.
        socket.config().setWriteBufferWaterMark(new WriteBufferWaterMark(BYTES_PER_PING / 2, BYTES_PER_PING));
        socket.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext context) {
                ChannelHandlerContext http2 = context.pipeline().context(Http2ConnectionHandler.class);
                if (http2 != null) {
                    context.pipeline().remove(this).addBefore(http2.name(), null, new Http2Pings(http2, use, bypass));
                }
                context.flush();
            }
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        watch.received();
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf data) {
            watch.written(data.readableBytes());
        }
        context.write(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        watch.beforeFlush();
        context.flush();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        watch.stop();
    }

    @Override
    public void ping() {
        ((Http2ConnectionHandler) http2.handler()).encoder().writeSettings(http2, new Http2Settings(),
                http2.newPromise());
        http2.flush();
    }

    @Override
    public void bypass() {
        bypass.run();
    }

    @Override
    public void abort(boolean serverAnswers) {
        failCalls(serverAnswers ? DeadConnection.status()
                : Status.UNAVAILABLE.withDescription("the manager has stopped answering"));
        http2.channel().config().setOption(ChannelOption.SO_LINGER, 0);
        // HTTP/2 and TLS would first wait for their last messages.
        http2.pipeline().firstContext().close();
    }

    /** Otherwise the calls would get one of several statuses of gRPC, which name no cause. */
    private void failCalls(Status status) {
        Http2ConnectionHandler handler = (Http2ConnectionHandler) http2.handler();
        try {
            handler.connection().forEachActiveStream(stream -> {
                handler.onError(http2, false,
                        Http2Exception.streamError(stream.id(), Http2Error.CANCEL, status.asException(), "no answer"));
                return true;
            });
        } catch (Http2Exception e) {
            handler.onError(http2, false, e);
        }
    }
}
