package io.osmia.shell.internal.quickstart;

import io.osmia.client.connect.SocketPath;
import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OptionalQueries;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.TaskReader;
import io.osmia.shell.internal.command.TaskTable;
import io.osmia.text.QuotedWords;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "quickstart", header = "Start a node in the background, with a sample service of three processes.", description = {
    "Only your user may open its socket.",
    "Its services run as plain processes on this machine, under your user."
})
public final class QuickstartCommand extends SessionCommand {

    @Option(names = "--state-dir", paramLabel = "DIR", description = "State directory of the node. Default: osmia-quickstart below XDG_STATE_HOME or ~/.local/state.")
    private @Nullable Path stateDir;

    @Option(names = "--stop", description = "Stop the node and its processes, and remove the directory.")
    private boolean stop;

    public QuickstartCommand(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws Exception {
        QuickstartDirectory folder = new QuickstartDirectory(stateDir());
        NodeConnection atNode = session.at(folder.socket());
        if (stop) {
            stop(atNode, folder);
        } else {
            start(atNode, folder);
        }
    }

    private Path stateDir() {
        Path dir = stateDir;
        return dir != null
                ? dir.toAbsolutePath().normalize()
                : SocketPath.state(session.surroundings().environment(), SocketPath.QUICKSTART);
    }

    private void start(NodeConnection atNode, QuickstartDirectory folder) throws Exception {
        Path launcher = launcher();
        folder.prepare();
        QuickstartNode node = new QuickstartNode(atNode, folder);
        NodeLog log = new NodeLog(folder.log());
        Optional<HostProcess> running = node.running();
        HostProcess process = running.isPresent() ? running.get() : start(node, folder, launcher);
        node.awaitReady(process, log);
        if (running.isEmpty()) {
            progress("Node runs, waiting for service " + HelloService.NAME + " ...");
        } else {
            session.out().println("A node is already running in " + folder.dir() + ".");
        }
        String hello = new HelloService(atNode).ensure();
        session.out().println();
        TaskReader reader = new TaskReader(atNode);
        new TaskTable(atNode, reader).print(reader.ofService(hello).stream().filter(TaskFacts::isWanted).toList());
        OptionalQueries.dashboardLink(atNode).ifPresent(link -> {
            session.out().println();
            session.out().println(
                    "The cluster in a browser (valid once, for a minute; 'osmia dashboard' gives a new link):");
            session.out().println(link);
        });
        whatNext(session.out(), launcher, folder);
    }

    private HostProcess start(QuickstartNode node, QuickstartDirectory folder, Path launcher) throws IOException {
        progress("Starting a node in " + folder.dir() + " ...");
        return node.start(launcher);
    }

    private Path launcher() {
        Path launcher = Path.of(session.surroundings().home(), "bin", "osmia");
        if (session.surroundings().home().isEmpty() || !Files.isExecutable(launcher)) {
            throw Failure.refused("quickstart needs an installation of Osmia, and " + launcher
                    + " cannot be run; unpack it again and run its bin/osmia");
        }
        return launcher;
    }

    private void progress(String line) {
        session.err().println(line);
        session.err().flush();
    }

    /** Prints commands to try, after the exports that they need in this environment. */
    private void whatNext(PrintStream out, Path launcher, QuickstartDirectory folder) throws IOException {
        Map<String, String> environment = session.surroundings().environment();
        out.println();
        out.println("Try next:");
        if (!isOnPath(launcher, environment.getOrDefault("PATH", ""))) {
            out.println("  export PATH=" + QuotedWords.quote(launcher.resolveSibling("").toString()) + ":$PATH");
        }
        if (!SocketPath.chosen(null, environment).equals(folder.socket())) {
            out.println("  export SWARM_SOCKET=" + QuotedWords.quote(folder.socket().toString()));
        }
        out.println("  osmia service ls");
        out.println("  osmia service scale hello=5 --wait");
        out.println("  osmia service logs hello");
        out.println();
        out.println("To stop and remove it: osmia quickstart --stop"
                + (stateDir == null ? "" : " --state-dir " + QuotedWords.quote(folder.dir().toString())));
    }

    /** Whether the command {@code osmia} resolves to this launcher. */
    private static boolean isOnPath(Path launcher, String path) throws IOException {
        for (String folder : path.split(":")) {
            Path found = Path.of(folder, "osmia");
            if (!folder.isEmpty() && Files.isExecutable(found)) {
                return Files.isSameFile(found, launcher);
            }
        }
        return false;
    }

    private void stop(NodeConnection atNode, QuickstartDirectory folder) throws IOException {
        if (!folder.exists()) {
            session.out().println("Nothing to stop: there is no " + folder.dir() + ".");
            return;
        }
        if (!folder.isOurs()) {
            throw Failure
                    .refused(
                            "state directory " + folder.dir() + " was not created by quickstart, so it is not removed; "
                                    + "name the right one with --state-dir");
        }
        new QuickstartStop(atNode, folder).run();
        session.out().println("Stopped; " + folder.dir() + " is removed.");
    }
}
