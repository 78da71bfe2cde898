package io.osmia.transport;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One HTTP/1.1 request on a unix socket, with a connection of its own. One thread may write while another reads. */
public final class HttpCall implements Closeable {

    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.\\d ([1-9]\\d\\d)");
    private static final Pattern LENGTH = Pattern.compile("(\\d{1,18})$");
    private static final Pattern CHUNK_SIZE = Pattern.compile("(\\p{XDigit}{1,15})");
    private static final int BUFFER = 128 << 10;

    private static final int LONGEST_HEAD = 64 << 10;

    private final Path path;
    private final SocketChannel socket;
    private final Buffer in;
    private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();
    private final List<Map.Entry<String, String>> headers = new ArrayList<>();
    private boolean headOnly;
    /** 0 until the head of the answer has been read. */
    private int status;
    private boolean chunked;
    /** Unread bytes of the body or of its current chunk; negative if the body ends with the connection. */
    private long left = -1;

    public HttpCall(Path path) throws IOException {
        this.path = path;
        socket = SocketChannel.open(StandardProtocolFamily.UNIX);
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

    /** Closes the call after this time, so that it fails with a {@code ClosedChannelException}. */
    public HttpCall within(Duration bound) {
        var _ = closed.orTimeout(bound.toMillis(), TimeUnit.MILLISECONDS).exceptionally(_ -> {
            close();
            return null;
        });
        return this;
    }

    /**
     * Sends a whole request to a Docker API.
     *
     * @param request the method and the encoded target, such as {@code GET /_ping}
     */
    public HttpCall send(String request, String json) throws IOException {
        return send(request, List.of("Host: docker", "Connection: close"), json);
    }

    /** @param more headers besides the type and the length of the body */
    public HttpCall send(String request, List<String> more, String json) throws IOException {
        byte[] body = json.getBytes(UTF_8);
        List<String> all = new ArrayList<>(more);
        all.addAll(List.of("Content-Type: application/json", "Content-Length: " + body.length));
        return begin(request + " HTTP/1.1", all, body);
    }

    /** Connects, and sends exactly this head and this first part of the body. A failure closes the call. */
    public HttpCall begin(String requestLine, List<String> headerLines, byte[] body) throws IOException {
        try {
            if (requestLine.lines().count() > 1) {
                throw new IOException("the address of the request has a line break");
            }
            headOnly = requestLine.startsWith("HEAD ");
            socket.connect(UnixDomainSocketAddress.of(path));
            write((requestLine + "\r\n" + String.join("\r\n", headerLines) + "\r\n\r\n").getBytes(ISO_8859_1), body);
            return this;
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    public void write(byte[]... parts) throws IOException {
        ByteBuffer[] buffers = Stream.of(parts).map(ByteBuffer::wrap).toArray(ByteBuffer[]::new);
        for (long rest = Stream.of(parts).mapToLong(part -> part.length).sum(); rest > 0;) {
            rest -= socket.write(buffers);
        }
    }

    /** An empty chunk ends the body. */
    public void writeChunk(byte[] data) throws IOException {
        write((Integer.toHexString(data.length) + "\r\n").getBytes(ISO_8859_1), data, "\r\n".getBytes(ISO_8859_1));
    }

    /** The body of the request, with a chunk for each write. Closing it ends the body. */
    public OutputStream chunks() {
        return new OutputStream() {
            private boolean ended;

            @Override
            public void write(int value) throws IOException {
                writeChunk(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (length > 0) {
                    writeChunk(Arrays.copyOfRange(bytes, offset, offset + length));
                }
            }

            @Override
            public void close() throws IOException {
                if (!ended) {
                    ended = true;
                    writeChunk(new byte[0]);
                }
            }
        };
    }

    public void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    /** Waits for the head of the answer. */
    public int status() throws IOException {
        readHead();
        return status;
    }

    /** The headers of the answer, without those of the connection and the framing. */
    public List<Map.Entry<String, String>> headers() throws IOException {
        readHead();
        return List.copyOf(headers);
    }

    private void readHead() throws IOException {
        if (status != 0) {
            return;
        }
        status = Integer.parseInt(parse(STATUS, line(LONGEST_HEAD)));
        int room = LONGEST_HEAD;
        for (String line = line(room); !line.isEmpty(); line = line(room)) {
            room -= line.length();
            String name = line.substring(0, Math.max(0, line.indexOf(':')));
            String value = line.substring(name.length() + 1).strip();
            switch (name.toLowerCase(Locale.ROOT)) {
                case "transfer-encoding" -> chunked = true;
                case "content-length" -> left = Long.parseLong(parse(LENGTH, value));
                case "connection", "upgrade", "" -> {}
                default -> headers.add(Map.entry(name, value));
            }
        }
        boolean empty = headOnly || status == 204 || status == 304;
        chunked &= !empty;
        left = empty || chunked ? 0 : left;
    }

    private static String parse(Pattern start, String text) throws IOException {
        Matcher found = start.matcher(text);
        if (!found.lookingAt()) {
            throw new IOException("its answer is not HTTP");
        }
        return found.group(1);
    }

    private String line(int longest) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("it has closed the connection");
            }
            if (line.length() > longest) {
                throw new IOException("the headers of its answer are too long");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** Whether the rest of the body has a known length and has arrived. */
    public boolean hasWholeBody() {
        return !chunked && left >= 0 && left <= in.buffered();
    }

    /** The answer as it arrives, including its head, for a caller that reads it in no other way. */
    public InputStream rawAnswer() {
        return in;
    }

    /** The whole body of the answer. */
    public String text() throws IOException {
        return new String(body().readAllBytes(), UTF_8);
    }

    /** The body of the answer. A read returns the chunks that have arrived, and fails if the body is cut short. */
    public InputStream body() throws IOException {
        readHead();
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

            @Override
            public void close() {
                HttpCall.this.close();
            }
        };
    }

    private int readPart(byte[] into, int offset, int length) throws IOException {
        if (left == 0 && chunked) {
            String line = line(LONGEST_HEAD);
            left = Long.parseLong(parse(CHUNK_SIZE, line.isEmpty() ? line(LONGEST_HEAD) : line), 16);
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
