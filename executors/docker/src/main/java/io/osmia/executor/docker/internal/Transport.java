package io.osmia.executor.docker.internal;

import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Creates connections to the engine, and explains why they fail. */
final class Transport {

    private Transport() {}

    /** Creates a client, which connects on first use. */
    static DockerHttpClient connect(Settings settings) {
        if ("tcp".equals(settings.host().getScheme())) {
            return new TcpClient(settings);
        }
        return new ZerodepDockerHttpClient.Builder().dockerHost(settings.host()).connectionTimeout(settings.call())
                .build();
    }

    /** An exception whose message tells the user why the connection failed. */
    static EngineException unreachable(Settings settings, Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null && cause.getCause() != cause) {
            cause = cause.getCause();
        }
        return EngineException.unreachable("engine at " + settings.host() + ": " + reason(settings, cause), thrown);
    }

    private static String reason(Settings settings, Throwable cause) {
        String text = cause.getMessage() == null ? "" : cause.getMessage();
        String lower = text.toLowerCase(Locale.ROOT);
        if (lower.contains("permission denied") || lower.contains("not permitted")) {
            return "this node's user may not use the socket; add it to the group of the socket (docker)";
        }
        if (settings.unix() && Files.notExists(Path.of(settings.host().getPath()))) {
            return "there is no such socket; start the engine, or set host in io.osmia.executor.docker.cfg";
        }
        if (lower.contains("connection refused")) {
            return "nothing listens there; start the engine";
        }
        @Nullable String plain = cause instanceof ClosedChannelException ? "the connection was closed" : null;
        return plain != null ? plain : text.isEmpty() ? cause.getClass().getSimpleName() : text;
    }
}
