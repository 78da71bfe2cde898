package io.osmia.proxy.internal.sockets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import io.osmia.http.HttpException;
import io.osmia.http.server.Exchange;
import io.osmia.roles.DockerSockets;
import io.osmia.wire.engine.EngineVersions;
import io.osmia.wire.swarmkit.Task;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The container engine of this node, for one request of a task. Each call has a connection of its own that the engine closes
 * after the answer, so answers need no decoding. Targets are paths with query, without the version.
 */
final class Engine {

    private static final Set<String> OF_CONNECTION = Set.of("connection", "keep-alive", "expect", "transfer-encoding");
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.\\d (\\d{3})");
    private static final Pattern API_VERSION = Pattern.compile("(?im)^Api-Version: (\\S+)$");

    private final DockerSockets.Node node;
    private final Task task;
    private final String requested;

    /** @param requested the version prefix of the request */
    Engine(DockerSockets.Node node, Task task, String requested) {
        this.node = node;
        this.task = task;
        this.requested = requested;
    }

    /** An answer whose body has not been read. */
    record Answer(int status, String headers, BufferedReader body) implements Closeable {
        @Override
        public void close() throws IOException {
            body.close();
        }
    }

    /** Makes a request without a body, and reads the whole answer. */
    Reply ask(String method, String target) throws IOException {
        try (Answer answer = open(method, target)) {
            return new Reply(answer.status(), answer.body().readAllAsString());
        }
    }

    Answer open(String method, String target) throws IOException {
        return send(method + " " + version() + target);
    }

    /** HTTP/1.0 keeps the engine from sending chunks. */
    private Answer send(String request) throws IOException {
        SocketChannel socket = connect();
        try {
            Channels.newOutputStream(socket)
                    .write((request + " HTTP/1.0\r\nHost: docker\r\nContent-Length: 0\r\n\r\n").getBytes(ISO_8859_1));
            BufferedReader in = new BufferedReader(new InputStreamReader(Channels.newInputStream(socket), UTF_8));
            StringBuilder head = new StringBuilder();
            for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
                head.append(line).append('\n');
            }
            Matcher status = STATUS.matcher(head);
            if (!status.lookingAt()) {
                throw new HttpException(502, "the container engine of this node has closed the connection");
            }
            return new Answer(Integer.parseInt(status.group(1)), head.toString(), in);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Clients negotiate their version with the front, and an older or newer engine would refuse it. */
    private String version() throws IOException {
        try (Answer ping = send("GET /_ping")) {
            Matcher own = API_VERSION.matcher(ping.headers());
            return EngineVersions.of(own.find() ? own.group(1) : "", () -> {
                try (Answer version = send("GET /version")) {
                    return version.body().readAllAsString();
                }
            }).prefix(requested.isEmpty() ? 0 : Integer.parseInt(requested.substring("/v1.".length())));
        }
    }

    /** @throws HttpException 404 if the task has no engine, 503 if the engine is away */
    private SocketChannel connect() throws HttpException {
        try {
            Optional<Path> socket = node.engine(task);
            if (socket.isPresent()) {
                return SocketChannel.open(UnixDomainSocketAddress.of(socket.get()));
            }
        } catch (IOException e) {
            throw new HttpException(503, "the container engine of this node is not available: " + e.getMessage());
        }
        throw new HttpException(404, "this socket has only swarm routes, since no container engine runs its task");
    }

    /** Passes a request and its answer through unchanged, including both directions of an upgraded connection. */
    void relay(Exchange exchange, String target) throws IOException {
        boolean upgrade = exchange.header("Upgrade").isPresent();
        boolean chunked = exchange.header("Transfer-Encoding").isPresent();
        StringBuilder head =
                new StringBuilder(exchange.method() + " " + version() + target + " " + exchange.protocol());
        exchange.headers().stream()
                .filter(header -> !OF_CONNECTION.contains(header.getKey().toLowerCase(Locale.ROOT)))
                .forEach(header -> head.append("\r\n" + header.getKey() + ": " + header.getValue()));
        head.append(chunked ? "\r\nTransfer-Encoding: chunked" : "")
                .append(upgrade ? "\r\nConnection: Upgrade\r\n\r\n" : "\r\nConnection: close\r\n\r\n");
        try (SocketChannel socket = connect()) {
            InputStream raw = upgrade ? exchange.rawInput() : null;
            // The engine may answer before it has read the whole body.
            Thread sender = Thread.ofVirtual().name("osmia-http-relay").start(() -> {
                try {
                    OutputStream out = Channels.newOutputStream(socket);
                    out.write(head.toString().getBytes(ISO_8859_1));
                    copy(exchange.body(), out, chunked);
                    if (raw != null) {
                        raw.transferTo(out);
                        socket.shutdownOutput();
                    }
                } catch (IOException e) {
                    // One side has closed its connection, which ends the answer too.
                }
            });
            try {
                Channels.newInputStream(socket).transferTo(exchange.rawOutput());
            } finally {
                sender.interrupt();
            }
        }
    }

    private static void copy(InputStream body, OutputStream out, boolean chunked) throws IOException {
        if (!chunked) {
            body.transferTo(out);
            return;
        }
        byte[] buffer = new byte[64 << 10];
        int length;
        do {
            length = Math.max(0, body.read(buffer));
            out.write((Integer.toHexString(length) + "\r\n").getBytes(ISO_8859_1));
            out.write(buffer, 0, length);
            out.write("\r\n".getBytes(ISO_8859_1));
        } while (length > 0);
    }
}
