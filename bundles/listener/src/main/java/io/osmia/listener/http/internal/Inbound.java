package io.osmia.listener.http.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderResultProvider;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.osmia.listener.http.HttpException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/** Hands the decoded input of a connection from the event loop to its thread, and stops reading while that is behind. */
final class Inbound extends SimpleChannelInboundHandler<Object> {

    private static final int MOST_WAITING = 16;

    sealed interface Part {}

    record Head(HttpRequest request) implements Part {}

    /** @param last whether the body ends with these bytes */
    @SuppressWarnings("ArrayRecordComponent")
    record Data(byte[] bytes, boolean last) implements Part {}

    /** The client has ended its output. */
    record End() implements Part {}

    private record Malformed(Throwable cause) implements Part {}

    private final Channel channel;
    private final Queue<Part> waiting = new ArrayDeque<>(); // guarded by this
    private volatile boolean raw;

    Inbound(Channel channel) {
        this.channel = channel;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Object message) {
        if (message instanceof DecoderResultProvider decoded && decoded.decoderResult().isFailure()) {
            add(new Malformed(decoded.decoderResult().cause()));
        } else if (message instanceof HttpRequest request) {
            add(new Head(request));
        } else if (message instanceof HttpContent content) {
            add(new Data(ByteBufUtil.getBytes(content.content()), content instanceof LastHttpContent));
        } else if (message instanceof ByteBuf raw) {
            add(new Data(ByteBufUtil.getBytes(raw), false));
        }
    }

    /** Stops decoding: further input arrives as it is, and its end is the end of the connection's input. */
    void makeRaw() {
        raw = true;
        channel.eventLoop().execute(() -> {
            HttpServerCodec codec = channel.pipeline().get(HttpServerCodec.class);
            if (codec != null) { // a closed channel has no handlers
                codec.removeInboundHandler();
            }
        });
    }

    boolean isRaw() {
        return raw;
    }

    synchronized void add(Part part) {
        waiting.add(part);
        if (waiting.size() > MOST_WAITING) {
            channel.config().setAutoRead(false);
        }
        notifyAll();
    }

    /** Whether {@link #take} would return bytes without waiting. */
    synchronized boolean hasData() {
        return waiting.peek() instanceof Data data && data.bytes().length > 0;
    }

    /** @throws HttpException if the input is not HTTP, or beyond a limit */
    synchronized Part take(Duration patience) throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        try {
            while (waiting.isEmpty()) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw new SocketTimeoutException("the client has sent nothing for " + patience.toSeconds() + " s");
                }
                channel.config().setAutoRead(true);
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the connection is closed");
        }
        // The last part stays, so that each later reader learns why no more input comes.
        return switch (waiting.element()) {
            case Malformed(Throwable cause) -> throw refusal(cause);
            case End end -> end;
            default -> waiting.remove();
        };
    }

    private static HttpException refusal(Throwable cause) {
        return switch (cause) {
            case TooLongHttpLineException _ -> new HttpException(
                    414, "the request line is longer than " + HttpConnection.LONGEST_LINE + " bytes");
            case TooLongHttpHeaderException _ -> new HttpException(
                    431, "the request headers are longer than " + HttpConnection.LARGEST_HEADERS + " bytes");
            default -> new HttpException(400, "the request is not valid HTTP/1.1");
        };
    }
}
