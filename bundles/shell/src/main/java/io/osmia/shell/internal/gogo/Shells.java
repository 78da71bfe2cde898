package io.osmia.shell.internal.gogo;

import io.grpc.ManagedChannel;
import io.osmia.roles.ApiUser;
import io.osmia.wire.ClientRole;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.Function;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens consoles in this node, for whichever way somebody comes. Nothing of a shell is loaded before the first one is opened. */
public final class Shells {

    private static final Logger LOG = LoggerFactory.getLogger(Shells.class);
    private static final int KEYS = 1_024;

    private final GogoCommands commands;
    private final Path socket;
    private final Function<ApiUser, ManagedChannel> node;
    private final String nodeName;
    private final Histories histories;
    private final AuditedUser user;

    /**
     * @param socket the node's control socket, for texts that name it
     * @param node opens a channel to it
     * @param nodeName for the prompt
     */
    Shells(
            GogoCommands commands,
            Path socket,
            Function<ApiUser, ManagedChannel> node,
            String nodeName,
            Histories histories,
            AuditedUser user) {
        this.user = user;
        this.nodeName = nodeName;
        this.histories = histories;
        this.commands = commands;
        this.socket = socket;
        this.node = node;
    }

    /** The same shells for another user. */
    public Shells of(AuditedUser other) {
        return new Shells(commands, socket, node, nodeName, histories, other);
    }

    /** A console and its connection to the node. */
    record Open(Console console, OwnConnection connection) implements AutoCloseable {
        @Override
        public void close() {
            console.close();
            connection.close();
        }
    }

    Open open(ClientRole role, InputStream in, OutputStream out, OutputStream err) {
        OwnConnection connection = new OwnConnection(() -> node.apply(user.as(role)));
        Within within = new Within(commands, socket, connection, InstantSource.system(), user);
        return new Open(new Console(within, role, in, out, err), connection);
    }

    /** Runs one line, or without one each line that is read. Returns the exit code. */
    public int run(ClientRole role, String line, InputStream in, OutputStream out, OutputStream err)
            throws IOException {
        try (Open open = open(role, in, out, err)) {
            return line.isEmpty() ? open.console().executeAll(in) : open.console().execute(line);
        }
    }

    /**
     * A session at a terminal, until the person leaves.
     *
     * @param keys what is typed; when it ends, the person is gone
     */
    public int atTerminal(ClientRole role, LineDisciplineTerminal terminal, InputStream keys) {
        OutputStream screen = new SessionOutput(terminal.output(), terminal::getWidth);
        try (Open open = open(role, new TypedLines(terminal.input()), screen, screen)) {
            Console console = open.console();
            Thread typing = Thread.ofVirtual().name("shell-keys").start(() -> type(keys, terminal, console));
            try {
                ObjectNames names = new ObjectNames(console.surroundings(keys, System.out, System.err), socket);
                return Terminals.interact(
                        console, terminal, new Completion(console, names), nodeName, histories.file(role));
            } finally {
                typing.interrupt();
            }
        }
    }

    private static void type(InputStream keys, LineDisciplineTerminal terminal, Console console) {
        byte[] some = new byte[KEYS];
        try {
            for (int count = keys.read(some); count >= 0; count = keys.read(some)) {
                terminal.processInputBytes(some, 0, count);
            }
            console.interrupt();
            terminal.close();
        } catch (IOException e) {
            LOG.debug("shell: no more keys: {}", e.toString());
        }
    }
}
