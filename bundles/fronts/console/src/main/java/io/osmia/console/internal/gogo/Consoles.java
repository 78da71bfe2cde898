package io.osmia.console.internal.gogo;

import io.grpc.ManagedChannel;
import io.osmia.roles.ApiUser;
import io.osmia.roles.AuditTrail;
import io.osmia.shell.EmbeddedShell;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens consoles in this node, for the control socket and for SSH. */
public final class Consoles {

    private static final Logger LOG = LoggerFactory.getLogger(Consoles.class);
    private static final int BUFFER_BYTES = 1_024;

    private final GogoCommands commands;
    private final Path socket;
    private final Function<ApiUser, ManagedChannel> channels;
    private final AuditTrail audit;
    private final String nodeName;
    private final Histories histories;
    private final Path scripts;

    /**
     * @param socket the node's control socket, for messages that name it
     * @param channels opens a channel to this manager
     * @param nodeName for the prompt
     * @param scripts the folder of the start-up file
     */
    Consoles(GogoCommands commands, Path socket, Function<ApiUser, ManagedChannel> channels, AuditTrail audit,
            String nodeName, Histories histories, Path scripts) {
        this.commands = commands;
        this.socket = socket;
        this.channels = channels;
        this.audit = audit;
        this.nodeName = nodeName;
        this.histories = histories;
        this.scripts = scripts;
    }

    Console open(ConsoleUser user, InputStream in, OutputStream out, OutputStream err) {
        ManagedChannel manager = channels.apply(user.forApi());
        EmbeddedShell shell =
                new EmbeddedShell(user.role(), manager, socket, command -> audit.refusal(user.refusalOf(command)));
        // The Gogo commands of other bundles do not call the API as their user, so nothing would limit them to teams.
        GogoCommands offered = user.teams().isEmpty() ? commands
                : () -> commands.all().stream().filter(command -> command.scope().equals(RegisteredCommands.SCOPE))
                        .toList();
        return new Console(offered, user.role(), manager, shell, new ScriptFiles(scripts), in, out, err);
    }

    /** Runs the line or, if it is empty, the input as a script. Returns the exit code of the last command. */
    public int run(ConsoleUser user, String line, InputStream in, OutputStream out, OutputStream err)
            throws IOException {
        // A command that read from the script would take an arbitrary part of it away.
        try (Console console = open(user, line.isEmpty() ? InputStream.nullInputStream() : in, out, err)) {
            if (!console.startUp()) {
                return console.lastCode();
            }
            if (line.isEmpty()) {
                return Script.run(console, in);
            }
            console.execute(line);
            return console.lastCode();
        }
    }

    /** The stream for the output of {@link #run}, if it reaches a terminal of this width. */
    public static OutputStream screen(OutputStream out, int columns) {
        return new ScreenOutput(out, () -> columns);
    }

    /**
     * Runs an interactive session until the user leaves. Returns the exit code of the last command.
     *
     * @param keys the typed bytes; their end means that the user has disconnected
     */
    public int atTerminal(ConsoleUser user, LineDisciplineTerminal terminal, InputStream keys) {
        OutputStream screen = new ScreenOutput(terminal.output(), terminal::getWidth);
        try (Console console = open(user, new TypedLines(terminal.input()), screen, screen)) {
            Thread typing =
                    Thread.ofVirtual().name("shell-keys").start(() -> type(console.limited(keys), terminal, console));
            try {
                // All users of a role share its history, and teams must not.
                return RemoteTerminals.interact(console, terminal, nodeName,
                        user.teams().isEmpty() ? histories.file(user.role()) : Optional.empty());
            } finally {
                typing.interrupt();
            }
        }
    }

    private static void type(InputStream keys, LineDisciplineTerminal terminal, Console console) {
        byte[] some = new byte[BUFFER_BYTES];
        try {
            try {
                for (int count = keys.read(some); count >= 0; count = keys.read(some)) {
                    terminal.processInputBytes(some, 0, count);
                }
            } catch (LineRefusal e) {
                console.refuse(e);
            }
            console.interrupt();
            terminal.close();
        } catch (IOException e) {
            LOG.debug("shell: cannot read from the terminal: {}", e.toString());
        }
    }
}
