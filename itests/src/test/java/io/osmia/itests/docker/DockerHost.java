package io.osmia.itests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Wanted;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A socket with the Docker Engine API, and its clients: the {@code docker} command and plain HTTP. */
public record DockerHost(Path socket) {

    /** Debian's command, unless the property names another one. */
    public static final String COMMAND = System.getProperty("osmia.docker.command", "/usr/bin/docker");

    /** A folder with plugins for that command, such as buildx; empty for those of this machine. */
    private static final String PLUGINS = System.getProperty("osmia.docker.plugins", "");

    public record Answer(int status, String body) {
        public JsonElement json() {
            return JsonParser.parseString(body);
        }
    }

    public static DockerHost of(Node node) {
        return new DockerHost(node.stateDir().resolve("docker.sock"));
    }

    /** Runs a shell script that stops at its first failure, and in which {@code docker} talks to this socket. */
    public Distribution.Result attempt(String script) throws IOException, InterruptedException {
        Wanted.that(Files.isExecutable(Path.of(COMMAND)), "install the Debian package docker.io");
        Path client = socket.resolveSibling("client");
        if (!PLUGINS.isEmpty() && Files.notExists(client.resolve("cli-plugins"))) {
            Files.createSymbolicLink(Files.createDirectories(client).resolve("cli-plugins"), Path.of(PLUGINS));
        }
        return Distribution.run(
                Map.of("DOCKER_HOST", "unix://" + socket, "DOCKER_CONFIG", client.toString()),
                List.of("sh", "-ec", "docker() { " + COMMAND + " \"$@\"; }\n" + script));
    }

    /** The output of a script that has to succeed. */
    public String sh(String script) throws IOException, InterruptedException {
        Distribution.Result result = attempt(script);
        assertThat(result.code()).as("%s%n%s%s", script, result.out(), result.err()).isZero();
        return result.out().strip();
    }

    /** The error output of a script that has to fail. */
    String failure(String script) throws IOException, InterruptedException {
        Distribution.Result result = attempt(script);
        assertThat(result.code()).as("%s%n%s", script, result.out()).isNotZero();
        return result.err().strip();
    }

    public Answer call(String method, String path, String body) throws IOException {
        return call(method, path, body.getBytes(StandardCharsets.UTF_8));
    }

    Answer call(String method, String path, byte[] body) throws IOException {
        try (InputStream in = open(method, path, body)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return new Answer(Integer.parseInt(text.substring(9, 12)), text.substring(text.indexOf("\r\n\r\n") + 4));
        }
    }

    /** The response with its head. It is HTTP/1.0, so the body has no chunks and ends with the connection. */
    public InputStream open(String method, String path, byte[] body) throws IOException {
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        // In one write: a server that refuses the head and closes with an unread body would reset the connection.
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write((method + " " + path + " HTTP/1.0\r\nContent-Type: application/json\r\nContent-Length: " + body.length
                + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        out.write(body);
        out.writeTo(Channels.newOutputStream(channel));
        return Channels.newInputStream(channel);
    }
}
