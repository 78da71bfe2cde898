package io.osmia.drivers.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One request over a unix socket, limited in time and size. It uses HTTP/1.0, so the answer is in one piece and ends at the
 * length that its header states, or with the connection.
 */
final class HttpExchange {

    /** Room for the longest secret in base64. */
    private static final int LARGEST = 1 << 20;

    private static final String END_OF_HEADERS = "\r\n\r\n";
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})\\b");
    private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: *([0-9]{1,8}) *\r\n");

    private HttpExchange() {}

    record Answer(int status, byte[] body) {}

    static Answer post(Path socket, String path, byte[] body, Duration bound) throws IOException {
        return exchange("POST", socket, path, body, bound);
    }

    static Answer get(Path socket, String path, Duration bound) throws IOException {
        return exchange("GET", socket, path, new byte[0], bound);
    }

    private static Answer exchange(String method, Path socket, String path, byte[] body, Duration bound)
            throws IOException {
        String head =
                method + " " + path
                        + " HTTP/1.0\r\nHost: plugin\r\nAccept: application/vnd.docker.plugins.v1.2+json\r\n"
                        + "Content-Type: application/json\r\nContent-Length: " + body.length + END_OF_HEADERS;
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            Thread limit = Thread.ofVirtual().name("plugin-limit").start(() -> close(channel, bound));
            try {
                channel.connect(UnixDomainSocketAddress.of(socket));
                write(channel, head.getBytes(StandardCharsets.US_ASCII));
                write(channel, body);
                return read(channel);
            } catch (ClosedChannelException e) {
                throw new IOException("no answer within " + bound.toMillis() + " ms", e);
            } finally {
                limit.interrupt();
            }
        }
    }

    /** Ends the exchange when its time is over. */
    private static void close(SocketChannel channel, Duration bound) {
        try {
            Thread.sleep(bound);
            channel.close();
        } catch (InterruptedException | IOException ended) {
            // The exchange has ended already, or its socket is broken.
        }
    }

    private static void write(SocketChannel channel, byte[] bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
    }

    private static Answer read(SocketChannel channel) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        ByteBuffer buffer = ByteBuffer.allocate(8192);
        int body = -1;
        int end = Integer.MAX_VALUE;
        while (all.size() < end && channel.read(buffer.clear()) >= 0) {
            all.write(buffer.array(), 0, buffer.position());
            if (all.size() > LARGEST) {
                throw new IOException("the answer is longer than " + LARGEST + " bytes");
            }
            if (body < 0) {
                String text = all.toString(StandardCharsets.ISO_8859_1);
                int found = text.indexOf(END_OF_HEADERS);
                if (found >= 0) {
                    body = found + END_OF_HEADERS.length();
                    end = length(text.substring(0, body)).orElse(Integer.MAX_VALUE - body) + body;
                }
            }
        }
        byte[] bytes = all.toByteArray();
        Matcher status = STATUS.matcher(new String(bytes, 0, Math.max(body, 0), StandardCharsets.ISO_8859_1));
        if (!status.lookingAt() || (end < Integer.MAX_VALUE && bytes.length < end)) {
            throw new IOException("its answer is not complete HTTP");
        }
        return new Answer(Integer.parseInt(status.group(1)),
                Arrays.copyOfRange(bytes, body, Math.min(end, bytes.length)));
    }

    private static OptionalInt length(String headers) {
        Matcher length = LENGTH.matcher(headers);
        return length.find() ? OptionalInt.of(Integer.parseInt(length.group(1))) : OptionalInt.empty();
    }
}
