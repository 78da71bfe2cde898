package io.osmia.http.server;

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
import io.osmia.http.HttpException;
import io.osmia.transport.memory.MemoryRefusal;
import io.osmia.transport.memory.MemoryShare;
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

    sealed interface Part {
        /** In bytes of input. */
        default long length() {
            return 0;
        }
    }

    record Head(HttpRequest request, long length) implements Part {}

    /** @param last whether the body ends with these bytes */
    @SuppressWarnings("ArrayRecordComponent")
    record Data(byte[] bytes, boolean last) implements Part {
        @Override
        public long length() {
            return bytes.length;
        }
    }

    /** The client has ended its output. */
    record End() implements Part {}

    private record Malformed(Throwable cause) implements Part {}

    private final Channel channel;
    private final Queue<Part> waiting = new ArrayDeque<>(); // guarded by this
    private final InputMemory memory;

    private volatile boolean raw;

    Inbound(Channel channel, MemoryShare share) {
        this.channel = channel;
        this.memory = new InputMemory(share, refusal -> add(new Malformed(refusal)));
    }

    InputMemory memory() {
        return memory;
    }

    private void addCounted(Part part) {
        if (memory.admit(part)) {
            add(part);
        }
    }

    private static long length(HttpRequest request) {
        return request.uri().length() + request.headers().entries().stream()
                .mapToLong(header -> header.getKey().length() + header.getValue().length() + ":\r\n".length())
                .sum();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Object message) {
        if (message instanceof DecoderResultProvider outcome && outcome.decoderResult().isFailure()) {
            add(new Malformed(outcome.decoderResult().cause()));
        } else if (message instanceof HttpRequest request) {
            addCounted(new Head(request, length(request)));
        } else if (message instanceof HttpContent content) {
            addCounted(new Data(ByteBufUtil.getBytes(content.content()), content instanceof LastHttpContent));
        } else if (message instanceof ByteBuf raw) {
            addCounted(new Data(ByteBufUtil.getBytes(raw), false));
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
            case Part next -> {
                memory.taken(next);
                yield waiting.remove();
            }
        };
    }

    private static HttpException refusal(Throwable cause) {
        return switch (cause) {
            case MemoryRefusal refusal -> new HttpException(refusal);
            case TooLongHttpLineException _ -> new HttpException(
                    414, "the request line is longer than " + HttpConnection.LONGEST_LINE + " bytes");
            case TooLongHttpHeaderException _ -> new HttpException(
                    431, "the request headers are longer than " + HttpConnection.LARGEST_HEADERS + " bytes");
            default -> new HttpException(400, "the request is not valid HTTP/1.1");
        };
    }
}
