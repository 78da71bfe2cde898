package io.osmia.shell.internal.docker;

import io.osmia.client.connect.ManagerAddress;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NamedContext;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.ssh.SshTarget;
import io.osmia.text.HostPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The Docker API of the node that a command talks to. */
final class DockerEndpoint {

    private static final int USUAL_PORT = 2376;

    @Option(names = "--port", paramLabel = "PORT", description = "With --host: the port of the manager's --listen-docker. Default: 2376.")
    private @Nullable Integer port;

    /** The value of {@code DOCKER_HOST}. */
    String host(NodeConnection session) {
        return switch (session.address()) {
            case ManagerAddress.Socket local -> "unix://" + socket(local.path());
            case ManagerAddress.Remote remote when NamedContext.isSsh(remote.address()) ->
                overSsh(session.sshHosts().getFirst());
            case ManagerAddress.Remote remote -> "tcp://" + remote(remote.address().split(",", 2)[0].strip());
        };
    }

    private Path socket(Path control) {
        if (port != null) {
            throw Failure.usage("--port needs --host and --certificates");
        }
        Path socket = control.resolveSibling("docker.sock");
        if (!Files.exists(socket)) {
            throw Failure.refused("there is no " + socket + ", or you may not open it; start the node,"
                    + " or name it with --socket STATE_DIR/osmia.sock"
                    + (Files.exists(control) ? "; a node without the bundle docker-api has no such socket" : ""));
        }
        return socket;
    }

    private String overSsh(String url) {
        if (port != null) {
            throw Failure.usage("--port does not apply to an ssh:// host; leave it out");
        }
        SshTarget machine = SshTarget.parse(url);
        Path control = Path.of(machine.socket().isEmpty() ? "/var/lib/osmia/osmia.sock" : machine.socket());
        return new SshTarget(machine.user(), machine.host(), machine.port(),
                control.resolveSibling("docker.sock").toString()).url();
    }

    private HostPort remote(String manager) {
        if (port != null && (port < 1 || port > HostPort.GREATEST_PORT)) {
            throw Failure.usage("--port takes 1 to " + HostPort.GREATEST_PORT + ", not " + port);
        }
        try {
            return HostPort.parse(manager).withPort(port == null ? USUAL_PORT : port);
        } catch (IllegalArgumentException e) {
            throw Failure.usage("--host takes HOST:PORT, not '" + manager + "'");
        }
    }

    /** The folder with Docker's TLS files; empty for a unix socket. */
    Optional<Path> certificates(NodeConnection session) {
        if (!session.sshHosts().isEmpty() || !(session.address() instanceof ManagerAddress.Remote remote)) {
            return Optional.empty();
        }
        Path folder = remote.certificates().toAbsolutePath().normalize();
        if (!Stream.of("ca.pem", "cert.pem", "key.pem").map(folder::resolve).allMatch(Files::isReadable)) {
            throw Failure.refused("docker needs ca.pem, cert.pem and key.pem in " + folder
                    + "; 'osmia cluster certificate NAME DIR' makes a folder with them");
        }
        return Optional.of(folder);
    }
}
