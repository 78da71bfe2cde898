package io.osmia.secrets.internal;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** A plugin on a unix socket that gives the same answer to each call of a method. */
final class FakePlugin implements AutoCloseable {

    static final String SILENCE = "";

    /** The bodies of all requests, except the requests for the manifest. */
    final BlockingQueue<String> requests = new LinkedBlockingQueue<>();

    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

    FakePlugin(Path socket) throws IOException {
        server.bind(UnixDomainSocketAddress.of(socket));
        answers("Plugin.Activate", "{\"Implements\": [\"secretprovider\"]}");
        Thread.ofVirtual().start(this::serve);
    }

    /** Sets the body of an answer with status 200. */
    FakePlugin answers(String method, String json) {
        return says(method, "HTTP/1.0 200 OK\r\nContent-Length: "
                + json.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + json);
    }

    /** Sets the raw HTTP response of a method. */
    FakePlugin says(String method, String answer) {
        answers.put(method, answer);
        return this;
    }

    private void serve() {
        try {
            while (true) {
                SocketChannel channel = server.accept();
                Thread.ofVirtual().start(() -> serve(channel));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(SocketChannel channel) {
        try (channel) {
            StringBuilder request = new StringBuilder();
            ByteBuffer buffer = ByteBuffer.allocate(8192);
            while (!complete(request.toString()) && channel.read(buffer.clear()) >= 0) {
                request.append(new String(buffer.array(), 0, buffer.position(), StandardCharsets.UTF_8));
            }
            String method = request.substring(request.indexOf("/") + 1, request.indexOf(" HTTP/"));
            if (!method.equals("Plugin.Activate")) {
                requests.add(request.substring(request.indexOf("\r\n\r\n") + 4));
            }
            String answer = answers.getOrDefault(method, "HTTP/1.0 404 Not Found\r\n\r\n");
            if (answer.equals(SILENCE)) {
                channel.read(buffer.clear());
            }
            ByteBuffer rest = ByteBuffer.wrap(answer.getBytes(StandardCharsets.UTF_8));
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
        } catch (IOException gone) {
            // The caller has disconnected.
        }
    }

    private static boolean complete(String request) {
        int body = request.indexOf("\r\n\r\n") + 4;
        int length = request.indexOf("Content-Length: ");
        return body > 4 && request.length() - body >= Integer
                .parseInt(request.substring(length + 16, request.indexOf("\r\n", length)));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
