package io.osmia.shell.internal.thin;

import io.osmia.client.connect.SocketPath;
import io.osmia.shell.internal.command.ContextFiles;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.GlobalOptions;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.process.ExitCode;
import io.osmia.text.Terminal;
import io.osmia.transport.UnixSockets;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** Asks the manager of this machine to run a command, and copies its output. Loads neither gRPC nor the commands. */
public final class ThinClient {

    private final PrintStream out;
    private final PrintStream err;
    private final Map<String, String> environment;
    private boolean accepted;

    public ThinClient(PrintStream out, PrintStream err, Map<String, String> environment) {
        this.out = out;
        this.err = err;
        this.environment = environment;
    }

    /** Returns the exit code; empty if nothing has happened, and the caller has to run the command itself. */
    public OptionalInt run(List<String> given) {
        boolean named = given.size() > 2 && Set.of("-s", "--socket").contains(given.getFirst());
        List<String> words = named ? given.subList(2, given.size()) : given;
        boolean remote = !named && isRemote();
        if (remote || !ShortCommands.isListed(words) || namesAnotherNode(words)
                || ShortCommands.mayReadProject(words, environment)
                || (AtTerminal.is(err) && ShortCommands.mayAsk(words) && Terminal.is(0))) {
            return OptionalInt.empty();
        }
        try {
            Path asked = named ? Path.of(given.get(1)) : null;
            Path control = SocketPath.chosen(asked, environment);
            return ask(control, new ThinRequest(SocketPath.found(asked, environment).isPresent(),
                    AtTerminal.is(out), AtTerminal.is(err), words, variablesOf(words)));
        } catch (InvalidPathException e) {
            return OptionalInt.empty();
        }
    }

    private boolean isRemote() {
        try {
            return !environment.getOrDefault(GlobalOptions.HOST_VARIABLE, "").isBlank()
                    || new ContextFiles(environment).current().isPresent();
        } catch (Failure | InvalidPathException reportedByTheCommand) {
            return true;
        }
    }

    /** The manager would decline such a command, but it should not get to see it. */
    private static boolean namesAnotherNode(List<String> words) {
        for (String word : words) {
            if (word.startsWith("-s") || word.startsWith("--socket") || word.equals("--host")
                    || word.startsWith("--host=")) {
                return true;
            }
        }
        return false;
    }

    /** {@code --env NAME} takes the caller's value. The other variables may be secret, and stay in this process. */
    private Map<String, String> variablesOf(List<String> words) {
        Map<String, String> variables = new HashMap<>();
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            for (String word : words) {
                if (word.endsWith(variable.getKey())) {
                    variables.put(variable.getKey(), variable.getValue());
                }
            }
        }
        return variables;
    }

    private OptionalInt ask(Path control, ThinRequest request) {
        Path socket = UnixSockets.forCommands(control);
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            // In a shared folder another user could have made the second socket.
            if (!Files.getOwner(socket).equals(Files.getOwner(control))) {
                return OptionalInt.empty();
            }
            channel.connect(UnixDomainSocketAddress.of(socket));
            DataOutputStream to = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
            request.write(to);
            return copy(new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel))), to);
        } catch (IOException e) {
            if (!accepted) {
                return OptionalInt.empty();
            }
            err.println(
                    "osmia: the node at " + control
                            + " closed the connection; the command may or may not have taken effect");
            return OptionalInt.of(ExitCode.UNREACHABLE);
        }
    }

    private OptionalInt copy(DataInputStream from, DataOutputStream to) throws IOException {
        while (true) {
            switch (Frame.values()[from.readUnsignedByte()]) {
                case DECLINED -> {
                    return OptionalInt.empty();
                }
                case ACCEPTED -> accepted = true;
                case OUTPUT -> copy(from, out);
                case ERRORS -> copy(from, err);
                case COLUMNS -> {
                    to.writeInt(AtTerminal.columns(AtTerminal.is(out) ? out : err));
                    to.flush();
                }
                case EXIT -> {
                    return OptionalInt.of(from.readInt());
                }
            }
        }
    }

    private static void copy(DataInputStream from, PrintStream to) throws IOException {
        to.write(from.readNBytes(from.readInt()));
        to.flush();
    }
}
