package io.osmia.docker.api.containers;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.StatusRuntimeException;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.osmia.http.HttpExchange;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Passes the gRPC connection of buildx to an engine, frame by frame. It reads two messages: the options of a build, which it may
 * refuse, and the result, whose status waits until the image is on all nodes.
 */
final class BuildKitTunnel {

    /** The call that lasts as long as a build. Field 1 of its answer is the result, field 7 of its request has options. */
    private static final String BUILD = "/moby.buildkit.v1.Control/Solve";

    /** The number of the field with the options, by method. */
    private static final Map<String, Integer> OPTIONS =
            Map.of(BUILD, 7, "/moby.buildkit.v1.frontend.LLBBridge/Solve", 3);

    private static final int PREFACE = 24;
    private static final int MESSAGE_HEAD = 5;

    /** Limit for the messages that one direction holds. BuildKit's own for a message is the same. */
    private static final int MOST_BYTES = 16 << 20;

    /** Gets a map of a message. Its exception fails the call. */
    interface Step {
        void accept(Map<String, String> entries) throws IOException;
    }

    private record Request(int optionsField, ByteString message) {}

    private final HttpExchange.Upgraded client;
    private final Step options;
    private final Step result;

    /** The messages that have begun, by stream. */
    private final Map<Integer, Request> requests = new HashMap<>();
    private final Map<Integer, ByteString> results = new ConcurrentHashMap<>();

    BuildKitTunnel(HttpExchange.Upgraded client, Step options, Step result) {
        this.client = client;
        this.options = options;
        this.result = result;
    }

    /** Fails each call of the client with this message, until the client closes the connection. */
    static void refuse(HttpExchange.Upgraded client, String message) throws IOException {
        DataInputStream in = new DataInputStream(client.input());
        new Http2Frame(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]).writeTo(client.output());
        in.skipNBytes(PREFACE);
        while (true) {
            Http2Frame frame = Http2Frame.read(in);
            if (frame.type() == Http2FrameTypes.HEADERS) {
                Http2Frame.failure(frame.stream(), message).writeTo(client.output());
            } else if (frame.type() == Http2FrameTypes.SETTINGS && !frame.has(Http2Flags.ACK)) {
                new Http2Frame(frame.type(), Http2Flags.ACK, 0, new byte[0]).writeTo(client.output());
            }
        }
    }

    /** Ends with an exception when either side closes its connection. */
    void run(InputStream fromEngine, OutputStream toEngine, Runnable closeEngine) throws IOException {
        Thread sender = Thread.ofVirtual().name("osmia-buildkit").start(() -> {
            try {
                passRequests(toEngine);
            } catch (IOException | Http2Exception | StatusRuntimeException | IndexOutOfBoundsException e) {
                // One side has gone, or the client does not speak HTTP/2.
            } finally {
                closeEngine.run();
            }
        });
        try {
            passAnswers(new DataInputStream(fromEngine));
        } finally {
            sender.interrupt();
            Uninterruptibles.joinUninterruptibly(sender);
        }
    }

    private void passRequests(OutputStream engine) throws IOException, Http2Exception {
        DataInputStream in = new DataInputStream(client.input());
        DefaultHttp2HeadersDecoder headers = new DefaultHttp2HeadersDecoder(false, MOST_BYTES);
        engine.write(in.readNBytes(PREFACE));
        while (true) {
            Http2Frame frame = Http2Frame.read(in);
            int stream = frame.stream();
            if (frame.type() == Http2FrameTypes.HEADERS) {
                begin(stream, String.valueOf(headers.decodeHeaders(stream, frame.content()).path()));
            } else if (frame.type() == Http2FrameTypes.RST_STREAM) {
                requests.remove(stream);
                results.remove(stream);
            } else if (frame.type() == Http2FrameTypes.DATA && !admits(frame)) {
                results.remove(stream);
                frame = new Http2Frame(Http2FrameTypes.RST_STREAM, 0, stream, new byte[] {0, 0, 0, 8}); // CANCEL
            }
            frame.writeTo(engine);
        }
    }

    private void begin(int stream, String method) {
        if (OPTIONS.get(method) instanceof Integer field) {
            requests.put(stream, new Request(field, ByteString.EMPTY));
        }
        if (method.equals(BUILD)) {
            results.put(stream, ByteString.EMPTY);
        }
    }

    /** False if this frame completes a request that is refused. The client then has its answer. */
    private boolean admits(Http2Frame data) throws IOException {
        if (!(requests.remove(data.stream()) instanceof Request(int field, ByteString begun))) {
            return true;
        }
        ByteString message =
                append(begun, data, requests.values().stream().mapToInt(other -> other.message().size()).sum());
        if (!isWhole(message)) {
            requests.put(data.stream(), new Request(field, message));
            return true;
        }
        try {
            options.accept(entries(message, field));
            return true;
        } catch (IOException e) {
            answer(Http2Frame.failure(data.stream(), String.valueOf(e.getMessage())));
            return false;
        }
    }

    private void passAnswers(DataInputStream engine) throws IOException {
        while (true) {
            Http2Frame frame = Http2Frame.read(engine);
            if (results.get(frame.stream()) instanceof ByteString begun) {
                if (frame.type() == Http2FrameTypes.DATA) {
                    results.replace(frame.stream(),
                            append(begun, frame,
                                    results.values().stream().mapToInt(ByteString::size).sum() - begun.size()));
                } else if (frame.type() == Http2FrameTypes.HEADERS && frame.has(Http2Flags.END_STREAM)) {
                    results.remove(frame.stream());
                    frame = isWhole(begun) ? finish(begun, frame) : frame;
                }
            }
            answer(frame);
        }
    }

    private Http2Frame finish(ByteString message, Http2Frame trailers) throws IOException {
        try {
            result.accept(entries(message, 1));
            return trailers;
        } catch (IOException | StatusRuntimeException e) {
            return trailers.withFailure(String.valueOf(e.getMessage()));
        }
    }

    private synchronized void answer(Http2Frame frame) throws IOException {
        frame.writeTo(client.output());
    }

    private static ByteString append(ByteString begun, Http2Frame data, int otherBytes) throws IOException {
        if (otherBytes + begun.size() > MOST_BYTES) {
            throw new IOException("the messages of a build are longer than " + MOST_BYTES + " bytes");
        }
        return begun.concat(ByteString.copyFrom(data.content().nioBuffer()));
    }

    private static boolean isWhole(ByteString message) {
        return message.size() >= MESSAGE_HEAD
                && message.size() - MESSAGE_HEAD >= message.substring(1, MESSAGE_HEAD).asReadOnlyByteBuffer().getInt();
    }

    /** A field of the type {@code map<string, string>}. */
    private static Map<String, String> entries(ByteString message, int field) throws IOException {
        Map<String, String> entries = new HashMap<>();
        for (ByteString bytes : UnknownFieldSet.parseFrom(message.substring(MESSAGE_HEAD)).getField(field)
                .getLengthDelimitedList()) {
            UnknownFieldSet entry = UnknownFieldSet.parseFrom(bytes);
            entries.put(text(entry, 1), text(entry, 2));
        }
        return entries;
    }

    private static String text(UnknownFieldSet message, int field) {
        return message.getField(field).getLengthDelimitedList().stream().map(ByteString::toStringUtf8).findFirst()
                .orElse("");
    }
}
