package io.osmia.dashboard;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.osmia.http.HttpException;
import io.osmia.http.HttpExchange;
import io.osmia.http.server.Exchange;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryRefusal;
import io.osmia.transport.memory.MemoryShare;
import io.osmia.wire.HeapSize;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket with text messages: Netty's codec on the blocking streams of an upgraded request. One thread may receive, and any
 * thread may send.
 */
final class WebSocket implements AutoCloseable {

    /** RFC 6455, section 1.3. */
    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    private static final int TOO_BIG = 1009;
    private static final int TRY_AGAIN_LATER = 1013;

    /** Characters in one frame of a long message. */
    private static final int FRAGMENT = 8 << 10;

    private final MemoryLease received;
    private final InputStream input;
    private final OutputStream output;
    private final byte[] buffer = new byte[16 << 10];
    private final EmbeddedChannel decoder = new EmbeddedChannel(
            new WebSocket13FrameDecoder(WebSocketDecoderConfig.newBuilder()
                    .maxFramePayloadLength(HttpExchange.LARGEST_BODY)
                    .closeOnProtocolViolation(false)
                    .build()),
            new WebSocketFrameAggregator(HttpExchange.LARGEST_BODY));

    // all below: guarded by this
    private final EmbeddedChannel encoder = new EmbeddedChannel(new WebSocket13FrameEncoder(false));
    private boolean closed;

    WebSocket(Exchange exchange, MemoryShare share) throws IOException {
        received = MemoryBudget.PROCESS.lease(share);
        Optional<String> key = exchange.header("Sec-WebSocket-Key");
        if (key.isEmpty() || !exchange.header("Sec-WebSocket-Version").orElse("").equals("13")) {
            throw new HttpException(400, exchange.path() + " only accepts WebSocket connections of version 13");
        }
        input = exchange.rawInput();
        output = exchange.rawOutput();
        output.write(("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                + "Sec-WebSocket-Accept: " + accept(key.get()) + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private static String accept(String key) {
        try {
            return Base64.getEncoder().encodeToString(
                    MessageDigest.getInstance("SHA-1")
                            .digest((key + ACCEPT_SUFFIX).getBytes(StandardCharsets.US_ASCII)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * The next message, of at most {@link HttpExchange#LARGEST_BODY} bytes; empty when the socket is closed. The memory to parse it as
     * JSON is reserved until the next call. Without room for that, the socket is closed with the code 1009 or 1013.
     */
    Optional<String> receive() throws IOException {
        received.releaseAll();
        try {
            return nextText();
        } catch (MemoryRefusal refusal) {
            close(refusal.isTemporary() ? TRY_AGAIN_LATER : TOO_BIG,
                    "the manager does not have enough memory for this message");
            return Optional.empty();
        }
    }

    private Optional<String> nextText() throws IOException {
        for (WebSocketFrame frame = nextFrame(); frame != null; frame = nextFrame()) {
            try {
                if (frame instanceof TextWebSocketFrame text) {
                    received.await(received.missing(HeapSize.ofJson(text.content().nioBuffer())));
                    return Optional.of(text.text());
                } else if (frame instanceof PingWebSocketFrame) {
                    write(new PongWebSocketFrame(frame.content().retain()));
                } else if (!(frame instanceof PongWebSocketFrame)) {
                    write(new CloseWebSocketFrame());
                    break;
                }
            } finally {
                frame.release();
            }
        }
        return Optional.empty();
    }

    private @Nullable WebSocketFrame nextFrame() throws IOException {
        while (decoder.inboundMessages().isEmpty()) {
            int count = input.read(buffer);
            if (count < 0) {
                return null;
            }
            received.add(2L * count); // the decoder's buffer grows ahead of its content
            try {
                decoder.writeInbound(Unpooled.copiedBuffer(buffer, 0, count));
            } catch (DecoderException e) {
                throw new IOException("invalid WebSocket frame: " + e.getMessage(), e);
            }
        }
        return decoder.readInbound();
    }

    /** Sends the parts as one message, without a copy of the whole. Blocks while the client does not read. */
    synchronized void send(String... parts) throws IOException {
        StringBuilder fragment = new StringBuilder();
        boolean first = true;
        for (String part : parts) {
            for (int at = 0; at < part.length(); at += FRAGMENT) {
                if (fragment.length() >= FRAGMENT) {
                    // A surrogate pair has to be encoded together.
                    int end = fragment.offsetByCodePoints(fragment.length(), -1);
                    writeFragment(fragment.substring(0, end), first, false);
                    fragment.delete(0, end);
                    first = false;
                }
                fragment.append(part, at, Math.min(part.length(), at + FRAGMENT));
            }
        }
        writeFragment(fragment.toString(), first, true);
    }

    private void writeFragment(String text, boolean first, boolean last) throws IOException {
        write(first ? new TextWebSocketFrame(last, 0, text) : new ContinuationWebSocketFrame(last, 0, text));
    }

    /** @param reason at most 123 bytes */
    void close(int code, String reason) throws IOException {
        write(new CloseWebSocketFrame(code, reason));
    }

    private synchronized void write(WebSocketFrame frame) throws IOException {
        if (closed) {
            frame.release();
            throw new IOException("the WebSocket is closed");
        }
        closed = frame instanceof CloseWebSocketFrame;
        encoder.writeOutbound(frame);
        for (ByteBuf part = encoder.readOutbound(); part != null; part = encoder.readOutbound()) {
            byte[] bytes = ByteBufUtil.getBytes(part);
            part.release();
            output.write(bytes);
        }
    }

    /** Releases the buffer of a partial frame. */
    @Override
    public void close() {
        received.close();
        try {
            decoder.finishAndReleaseAll();
        } catch (DecoderException partial) {
            decoder.releaseInbound();
        }
    }
}
