package io.osmia.client.engine;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.osmia.wire.osmia.EngineAnswer;
import io.osmia.wire.osmia.EngineInput;
import io.osmia.wire.osmia.EngineOutput;
import io.osmia.wire.osmia.EnginePair;
import io.osmia.wire.osmia.EngineRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * One request to the engine of a node, and its answer. One thread may write while another reads; both block while the other
 * end is behind. The call has no deadline but that of the current gRPC context.
 *
 * {@snippet :
 * try (EngineCall call = EngineCall.open(client.channel(), EngineCall.request(nodeId, "GET", "/containers/db/json"))) {
 *     String json = call.answer().getStatus() == 200 ? call.text() : "{}";
 * }
 * }
 *
 * Methods and streams throw {@link StatusRuntimeException} when the node refuses the request or goes away. Requests that load or save
 * images wait up to three minutes for a lost connection, and then go on where they were.
 */
public final class EngineCall implements AutoCloseable {

    /** Most bytes in one message. */
    private static final int PIECE = 256 << 10;

    private final EngineStream call;
    private @Nullable EngineAnswer answer;
    private InputStream unread = InputStream.nullInputStream();
    private volatile boolean complete;

    private EngineCall(EngineStream call) {
        this.call = call;
    }

    /** @param path without version and query, and not encoded */
    public static EngineRequest.Builder request(String nodeId, String method, String path) {
        return EngineRequest.newBuilder().setNodeId(nodeId).setMethod(method).setPath(path);
    }

    public static EnginePair pair(String name, String value) {
        return EnginePair.newBuilder().setName(name).setValue(value).build();
    }

    /** Sends the request. If its route takes an archive, the engine then waits for {@link #output} to be closed. */
    public static EngineCall open(Channel channel, EngineRequest.Builder request) {
        try {
            return new EngineCall(new EngineStream(channel, request));
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** False if the call has ended; reading then gives the reason. */
    boolean write(EngineInput message) {
        try {
            return call.write(message);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /**
     * The archive of the request, or the input of an upgraded connection; unbuffered. Closing it ends that direction. A write
     * throws {@link IOException} once the call has ended, and the answer has the reason.
     */
    public OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int done = 0; done < length; done += PIECE) {
                    ByteString data = ByteString.copyFrom(bytes, offset + done, Math.min(PIECE, length - done));
                    if (!EngineCall.this.write(EngineInput.newBuilder().setData(data).build())) {
                        throw new IOException("the engine takes no more input");
                    }
                }
            }

            @Override
            public void close() {
                EngineCall.this.write(EngineInput.newBuilder().setEnd(true).build());
            }
        };
    }

    /** Waits for the status and the headers. */
    public EngineAnswer answer() {
        if (answer == null) {
            EngineOutput first = next();
            if (first == null) {
                throw Status.INTERNAL.withDescription("the node has sent no answer").asRuntimeException();
            }
            answer = first.getAnswer();
        }
        return answer;
    }

    /** The body of the answer, or the output of an upgraded connection, as it arrives. */
    public InputStream body() {
        answer();
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return fill() ? unread.read() : -1;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                if (length == 0) {
                    return 0; // readNBytes ends with such a read, and must not wait for further bytes
                }
                return fill() ? unread.read(into, offset, length) : -1;
            }

            @Override
            public int available() throws IOException {
                return unread.available();
            }
        };
    }

    /** The whole body. */
    public String text() throws IOException {
        return new String(body().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Whether the whole body has arrived, so that {@link #body} does not block. */
    public boolean isComplete() {
        return complete;
    }

    private boolean fill() throws IOException {
        while (unread.available() == 0 && !complete) {
            next();
        }
        return unread.available() > 0;
    }

    private @Nullable EngineOutput next() {
        try {
            EngineOutput message = call.read();
            unread = message == null ? InputStream.nullInputStream() : message.getData().newInput();
            complete = message == null || message.getEnd();
            return message;
        } catch (StatusException e) {
            throw e.getStatus().asRuntimeException(e.getTrailers());
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static StatusRuntimeException interrupted() {
        Thread.currentThread().interrupt();
        return Status.CANCELLED.withDescription("the request was interrupted").asRuntimeException();
    }

    /** Ends the request in the engine too, unless its answer is complete. Any thread may call this. */
    @Override
    public void close() {
        call.close();
    }
}
