package io.osmia.shell.internal.ssh;

import io.osmia.client.connect.SocketPath;
import io.osmia.shell.process.ExitCode;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.Map;

/** The far end of {@code ssh://}: connects standard input and output with the control socket. Loads neither gRPC nor the commands. */
public final class DialStdio {

    public static final String COMMAND = "dial-stdio";

    static final String CONNECTED = "osmia-connected";

    private DialStdio() {}

    /** @param socket empty for the usual one */
    public static int run(String socket, Map<String, String> environment) {
        Path path = SocketPath.chosen(socket.isEmpty() ? null : Path.of(socket), environment);
        try (SocketChannel node = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
            OutputStream out = new FileOutputStream(FileDescriptor.out);
            out.write((CONNECTED + " " + clusterId(path) + "\n").getBytes(StandardCharsets.UTF_8));
            Thread.ofPlatform().daemon().name("osmia-input").start(() -> passInput(node));
            copy(Channels.newInputStream(node), out);
            return ExitCode.DONE;
        } catch (IOException e) {
            System.err.println(
                    "no manager answers at " + path + " (" + e.getMessage() + "): its node is stopped, or is a worker");
            return ExitCode.UNREACHABLE;
        }
    }

    /** Empty if the socket is not in its node's state directory. */
    private static String clusterId(Path socket) {
        try {
            return NodeCertificate.of(Files.readAllBytes(socket.resolveSibling("certificates/swarm-node.crt")))
                    .clusterId();
        } catch (IOException | CertificateException e) {
            return "";
        }
    }

    private static void passInput(SocketChannel node) {
        try (node) {
            copy(System.in, Channels.newOutputStream(node));
        } catch (IOException ended) {
            // The closed socket ends the other direction.
        }
    }

    /** Unlike {@link InputStream#transferTo}, this holds nothing back in a buffer. */
    static void copy(InputStream from, OutputStream to) throws IOException {
        byte[] piece = new byte[32 << 10];
        for (int count = from.read(piece); count >= 0; count = from.read(piece)) {
            to.write(piece, 0, count);
            to.flush();
        }
    }
}
