package io.osmia.shell;

import io.grpc.Channel;
import io.osmia.shell.internal.command.CommandContext;
import io.osmia.shell.internal.ssh.SshConnector;
import io.osmia.shell.internal.thin.ThinCall;
import io.osmia.shell.internal.tree.CommandRunner;
import io.osmia.shell.process.Surroundings;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** Runs one command of the command line. */
public final class Shell {

    private final Surroundings surroundings;

    public Shell(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    /**
     * Inside a manager: runs or declines the command of a thin client.
     *
     * @param socket the manager's control socket, for messages that name it
     */
    public static void serveThinClient(SocketChannel connection, Channel manager, Path socket) throws IOException {
        new ThinCall(connection, manager, socket).serve();
    }

    /** Runs the command that the words name; errors are one line on standard error. Returns the exit code. */
    public int run(String... words) {
        try (SshConnector connector = new SshConnector(surroundings.connector(), surroundings.environment())) {
            return new CommandRunner(surroundings.with(connector), CommandContext.COMMAND_LINE).run(words);
        }
    }
}
