package io.osmia.shell.internal.docker;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The answer of a Docker API on a unix socket. The request has HTTP/1.0, so the body ends with the connection. */
public record SocketReply(int status, InputStream body) implements AutoCloseable {

    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})");
    private static final int LONGEST_HEAD = 64 << 10;
    private static final int EMPTY_LINE = 0x0d0a0d0a;

    /** @param request the method and the encoded target, such as {@code GET /_ping} */
    public static SocketReply of(Path socket, String request, String json) throws IOException {
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        try {
            Channels.newOutputStream(channel).write((request + " HTTP/1.0\r\nHost: docker\r\n"
                    + "Content-Type: application/json\r\nContent-Length: "
                    + json.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + json)
                    .getBytes(StandardCharsets.UTF_8));
            InputStream in = new BufferedInputStream(Channels.newInputStream(channel));
            Matcher status = STATUS.matcher(head(in));
            if (!status.lookingAt()) {
                throw new IOException("its answer is not HTTP");
            }
            return new SocketReply(Integer.parseInt(status.group(1)), in);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static String head(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        for (int last = 0; last != EMPTY_LINE;) {
            int next = in.read();
            if (next < 0 || head.size() > LONGEST_HEAD) {
                throw new IOException("its answer is not HTTP");
            }
            head.write(next);
            last = last << Byte.SIZE | next;
        }
        return head.toString(StandardCharsets.ISO_8859_1);
    }

    public String text() throws IOException {
        return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        body.close();
    }
}
