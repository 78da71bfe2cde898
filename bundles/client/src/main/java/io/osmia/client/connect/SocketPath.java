package io.osmia.client.connect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the control socket, and knows the default state directories. */
public final class SocketPath {

    /** The name of quickstart's state directory. */
    public static final String QUICKSTART = "osmia-quickstart";

    private static final String NAME = "osmia.sock";

    private static final Path SWARMD = Path.of("/var/run/swarmd.sock");

    private SocketPath() {}

    /** The given socket, else that of SWARM_SOCKET, else the first default socket at which a node listens. */
    public static Path chosen(@Nullable Path asked, Map<String, String> environment) {
        return named(asked, environment).orElseGet(() -> LocalSockets.running(usual(environment)));
    }

    /** The given socket, else that of SWARM_SOCKET. */
    public static Optional<Path> named(@Nullable Path asked, Map<String, String> environment) {
        if (asked != null) {
            return Optional.of(asked.toAbsolutePath());
        }
        String named = environment.getOrDefault("SWARM_SOCKET", "");
        return named.isEmpty() ? Optional.empty() : Optional.of(Path.of(named).toAbsolutePath());
    }

    /** The chosen socket, if it was discovered outside the default state directory. */
    public static Optional<Path> found(@Nullable Path asked, Map<String, String> environment) {
        return named(asked, environment).isPresent()
                ? Optional.empty()
                : Optional.of(chosen(null, environment)).filter(path -> !path.startsWith(usualStateDir(environment)));
    }

    /** The default sockets: of a node without flags, of quickstart, and of SwarmKit. */
    static List<Path> usual(Map<String, String> environment) {
        Path quickstart = state(environment, QUICKSTART).resolve(NAME);
        return Stream.of(usualStateDir(environment).resolve(NAME), quickstart, SWARMD)
                .filter(path -> !path.equals(quickstart) || isOwn(path))
                .toList();
    }

    /** Under sudo, HOME may belong to another user, whose socket must not receive root's commands. */
    private static boolean isOwn(Path socket) {
        try {
            return Files.getOwner(socket).getName().equals(System.getProperty("user.name"));
        } catch (IOException e) {
            return false;
        }
    }

    /** The default state directory of a node. */
    public static Path usualStateDir(Map<String, String> environment) {
        return "root".equals(System.getProperty("user.name")) ? Path.of("/var/lib/osmia") : state(environment, "osmia");
    }

    /** The folder of this name below XDG_STATE_HOME, or below ~/.local/state. */
    public static Path state(Map<String, String> environment, String name) {
        String state = environment.getOrDefault("XDG_STATE_HOME", "");
        if (state.startsWith("/")) {
            return Path.of(state, name);
        }
        String home = environment.getOrDefault("HOME", System.getProperty("user.home", "/"));
        return Path.of(home, ".local", "state", name);
    }
}
