package io.osmia.raft.internal.transport;

import static io.osmia.transport.liveness.ConnectionWatch.BYTES_PER_PING;
import io.osmia.transport.liveness.ConnectionUse;
import io.osmia.transport.liveness.ConnectionWatch;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelDuplexHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOutboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelPromise;
import org.apache.ratis.thirdparty.io.netty.channel.WriteBufferWaterMark;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2ConnectionHandler;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Settings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The class of this name in {@code io.osmia.transport.liveness}, for Ratis's relocated copy of Netty. */
final class Http2Pings extends ChannelDuplexHandler implements ConnectionWatch.Connection {

    private static final Logger LOG = LoggerFactory.getLogger(Http2Pings.class);

    private final ChannelHandlerContext http2;
    private final ConnectionWatch watch;

    private Http2Pings(ChannelHandlerContext http2) {
        this.http2 = http2;
        this.watch = new ConnectionWatch(this, http2.channel().remoteAddress(), ConnectionUse.RAFT, http2.executor());
    }

    /** Watches a new socket from its first HTTP/2 frame on. The TLS handshake has a timeout of its own. */
    static void addTo(Channel socket) {
        // HTTP/2 writes up to the high mark between two flushes.
        socket.config().setWriteBufferWaterMark(new WriteBufferWaterMark(BYTES_PER_PING / 2, BYTES_PER_PING));
        socket.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext context) {
                ChannelHandlerContext http2 = context.pipeline().context(Http2ConnectionHandler.class);
                if (http2 != null) {
                    context.pipeline().remove(this).addBefore(http2.name(), null, new Http2Pings(http2));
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
        // Ratis keeps its streams on this connection until they fail.
    }

    @Override
    public void abort(boolean serverAnswers) {
        LOG.info("raft: a connection to {} does not answer, and is replaced", http2.channel().remoteAddress());
        http2.channel().config().setOption(ChannelOption.SO_LINGER, 0);
        // HTTP/2 and TLS would first wait for their last messages.
        http2.pipeline().firstContext().close();
    }
}
