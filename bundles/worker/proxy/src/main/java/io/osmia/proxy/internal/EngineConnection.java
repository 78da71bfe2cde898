package io.osmia.proxy.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import io.osmia.wire.osmia.EngineAnswer;
import io.osmia.wire.osmia.EnginePair;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The framing of HTTP/1.1 for one request to an engine. One thread may write while another reads. */
public final class EngineConnection implements Closeable {

    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.\\d (\\d{3})");
    private static final Pattern LENGTH = Pattern.compile("\\p{XDigit}{1,15}");
    private static final int BUFFER = 128 << 10;

    private final SocketChannel socket;
    private final Buffer in;
    private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();
    private boolean chunked;
    /** Unread bytes of the body or of its current chunk; negative if the body ends with the connection. */
    private long left = -1;

    EngineConnection(Path path) throws IOException {
        socket = SocketChannel.open(UnixDomainSocketAddress.of(path));
        in = new Buffer(Channels.newInputStream(socket));
    }

    private static final class Buffer extends BufferedInputStream {
        Buffer(InputStream source) {
            super(source, BUFFER);
        }

        int buffered() {
            return count - pos;
        }
    }

    /** Makes reads and writes fail after this time. */
    EngineConnection within(Duration bound) {
        var _ = closed.orTimeout(bound.toMillis(), TimeUnit.MILLISECONDS).exceptionally(_ -> {
            close();
            return null;
        });
        return this;
    }

    void write(byte[]... parts) throws IOException {
        ByteBuffer[] buffers = Stream.of(parts).map(ByteBuffer::wrap).toArray(ByteBuffer[]::new);
        for (long rest = Stream.of(parts).mapToLong(part -> part.length).sum(); rest > 0;) {
            rest -= socket.write(buffers);
        }
    }

    /** An empty chunk ends the body. */
    void writeChunk(byte[] data) throws IOException {
        write((Integer.toHexString(data.length) + "\r\n").getBytes(ISO_8859_1), data, "\r\n".getBytes(ISO_8859_1));
    }

    void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    /** @param head whether the method was HEAD, whose answer has no body */
    public EngineAnswer readAnswer(boolean head) throws IOException {
        Matcher status = STATUS.matcher(line());
        if (!status.lookingAt()) {
            throw new IOException("its answer is not HTTP");
        }
        EngineAnswer.Builder answer = EngineAnswer.newBuilder().setStatus(Integer.parseInt(status.group(1)));
        for (String line = line(); !line.isEmpty(); line = line()) {
            String name = line.substring(0, Math.max(0, line.indexOf(':')));
            String value = line.substring(name.length() + 1).strip();
            switch (name.toLowerCase(Locale.ROOT)) {
                case "transfer-encoding" -> chunked = true;
                case "content-length" -> left = Long.parseLong(value);
                case "connection", "upgrade", "" -> {
                }
                default -> answer.addHeaders(EnginePair.newBuilder().setName(name).setValue(value));
            }
        }
        boolean empty = head || answer.getStatus() == 204 || answer.getStatus() == 304;
        chunked &= !empty;
        left = empty || chunked ? 0 : left;
        return answer.build();
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("it has closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** Whether the rest of the body has a known length and has arrived. */
    boolean hasWholeBody() {
        return !chunked && left >= 0 && left <= in.buffered();
    }

    /** The body of the answer. A read returns the chunks that have arrived, and fails if the body is cut short. */
    public InputStream body() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int total = length == 0 ? 0 : readPart(into, offset, length);
                // The engine sends a chunk for each line of a log. More than a line end means that the next has begun.
                while (total > 0 && total < length && chunked && in.buffered() > "\r\n".length()) {
                    total += Math.max(0, readPart(into, offset + total, length - total));
                }
                return total;
            }
        };
    }

    private int readPart(byte[] into, int offset, int length) throws IOException {
        if (left == 0 && chunked) {
            String line = line();
            Matcher size = LENGTH.matcher(line.isEmpty() ? line() : line);
            if (!size.lookingAt()) {
                throw new IOException("its answer is not HTTP");
            }
            left = Long.parseLong(size.group(), 16);
            chunked = left > 0;
        }
        if (left == 0) {
            return -1;
        }
        int count = in.read(into, offset, left < 0 ? length : (int) Math.min(length, left));
        if (count < 0 && left > 0) {
            throw new EOFException("it has closed the connection");
        }
        left -= left > 0 ? count : 0;
        return count;
    }

    @Override
    public void close() {
        closed.complete(null);
        try {
            socket.close();
        } catch (IOException e) {
            // The descriptor is released all the same, and no data waits in a buffer.
        }
    }
}
