package io.osmia.client.connect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which socket is meant, and which folders are the usual ones. */
public final class SocketPath {

    /** Folder of the node that quickstart runs. */
    public static final String QUICKSTART = "osmia-quickstart";

    private static final String NAME = "osmia.sock";

    private static final Path SWARMD = Path.of("/var/run/swarmd.sock");

    private SocketPath() {}

    /** The one that was asked for, that of the environment, or the first of the usual ones where a node runs. */
    public static Path chosen(@Nullable Path asked, Map<String, String> environment) {
        return named(asked, environment).orElseGet(() -> SocketsHere.running(usual(environment)));
    }

    /** The one that was asked for, or that of the environment. */
    public static Optional<Path> named(@Nullable Path asked, Map<String, String> environment) {
        if (asked != null) {
            return Optional.of(asked.toAbsolutePath());
        }
        String named = environment.getOrDefault("SWARM_SOCKET", "");
        return named.isEmpty() ? Optional.empty() : Optional.of(Path.of(named).toAbsolutePath());
    }

    /** Those of a node without flags, of quickstart, and of SwarmKit. */
    static List<Path> usual(Map<String, String> environment) {
        Path quickstart = state(environment, QUICKSTART).resolve(NAME);
        return Stream.of(usualStateDir(environment).resolve(NAME), quickstart, SWARMD)
                .filter(path -> !path.equals(quickstart) || isOwn(path))
                .toList();
    }

    /** With sudo, HOME may be somebody else's, who could then listen to root. */
    private static boolean isOwn(Path socket) {
        try {
            return Files.getOwner(socket).getName().equals(System.getProperty("user.name"));
        } catch (IOException e) {
            return false;
        }
    }

    /** Where a node keeps its state that was not told where. */
    public static Path usualStateDir(Map<String, String> environment) {
        return "root".equals(System.getProperty("user.name")) ? Path.of("/var/lib/osmia") : state(environment, "osmia");
    }

    /** A folder for state that belongs to the user. */
    public static Path state(Map<String, String> environment, String name) {
        String state = environment.getOrDefault("XDG_STATE_HOME", "");
        if (state.startsWith("/")) {
            return Path.of(state, name);
        }
        String home = environment.getOrDefault("HOME", System.getProperty("user.home", "/"));
        return Path.of(home, ".local", "state", name);
    }
}
