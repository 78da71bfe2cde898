package io.osmia.shell.internal.attach;

import io.osmia.client.connect.ManagerAddress;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.wire.osmia.ShellStart;
import io.osmia.wire.osmia.ShellTerminal;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code osmia shell}: a session inside the node, or one line of it. */
@Command(name = "shell", description = "Open a shell inside the node, or run a line or a script in it.", footer = {"",
    "As in: osmia shell 'service ls | where replicas=0/*'",
    "A script: osmia shell < FILE. It stops at a syntax error, with exit code 2.",
    "Works only through the node's local socket; anyone who can open it has the role operator."})
public final class ShellCommand implements Callable<Integer> {

    @Parameters(arity = "0..*", paramLabel = "LINE", description = "The line to run; without it, an interactive shell. Quote a line that has flags.")
    private List<String> words = List.of();

    @Option(names = {"-i", "--input"}, description = "Let the line read standard input.")
    private boolean input;

    private final NodeConnection session;

    public ShellCommand(NodeConnection session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (session.address() instanceof ManagerAddress.Remote && session.sshHosts().isEmpty()) {
            throw Failure.refused("a node opens its shell only on its own machine, not over the remote API;"
                    + " use 'osmia --host ssh://USER@MACHINE shell'");
        }
        String line = String.join(" ", words);
        RemoteSession remote = new RemoteSession(session.surroundings());
        PrintStream out = session.surroundings().out();
        ShellStart.Builder start =
                ShellStart.newBuilder().setLine(line).setColumns(AtTerminal.is(out) ? AtTerminal.columns(out) : 0);
        if (!line.isEmpty()) {
            return remote.run(session.shells(), start.build(), input);
        }
        Optional<RawTerminal> here = RawTerminal.open();
        if (here.isEmpty()) {
            return remote.run(session.shells(), start.build(), true);
        }
        try (RawTerminal terminal = here.get()) {
            start.setTerminal(ShellTerminal.newBuilder()
                    .setType(session.surroundings().environment().getOrDefault("TERM", ""))
                    .setSize(terminal.size()));
            return remote.runAtTerminal(session.shells(), start.build(), terminal);
        }
    }
}
