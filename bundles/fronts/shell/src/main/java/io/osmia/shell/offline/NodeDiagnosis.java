package io.osmia.shell.offline;

import static java.nio.charset.StandardCharsets.UTF_8;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks the node of a state directory about itself, over a socket that also works while the node hangs. */
public final class NodeDiagnosis {

    public static final String SOCKET = "node.sock";
    /** As a request, each of them sets the log level. */
    public static final List<String> LEVELS = List.of("error", "warn", "info", "debug");

    private static final int ANSWER_SECONDS = 20;

    private NodeDiagnosis() {}

    public static String ask(Path stateDir, String request) throws IOException, InterruptedException {
        Path path = stateDir.resolve(SOCKET);
        try (SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
            socket.write(UTF_8.encode(request));
            FutureTask<byte[]> answer =
                    new FutureTask<>(Channels.newInputStream(socket.shutdownOutput())::readAllBytes);
            Thread.startVirtualThread(answer);
            return new String(answer.get(ANSWER_SECONDS, TimeUnit.SECONDS), UTF_8);
        } catch (IOException | ExecutionException | TimeoutException e) {
            throw new IOException(
                    "no node answers at " + path + " (" + Objects.requireNonNullElse(e.getMessage(), "timed out")
                            + "); check that it is running, and run this as its user",
                    e);
        }
    }
}
