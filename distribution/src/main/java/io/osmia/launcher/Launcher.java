package io.osmia.launcher;

import io.osmia.embed.EmbeddedNode;
import io.osmia.embed.NodeBuilder;
import io.osmia.embed.NodeException;
import io.osmia.embed.NodeState;
import io.osmia.embed.Osmia;
import io.osmia.embed.flags.CertificateFolder;
import io.osmia.embed.flags.FlagRules;
import io.osmia.embed.flags.UsageException;
import io.osmia.roles.StopReason;
import io.osmia.settings.node.NodeSetting;
import io.osmia.shell.Pages;
import io.osmia.transport.HttpsProxy;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.ProxySelector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Entry point of {@code osmia node}: runs a node in the foreground. */
public final class Launcher {

    private static final int REFUSED = 1;
    private static final int USAGE = 2;

    /** Time limit from the signal to the end of the process, without the startup and shutdown of the JVM itself. */
    private static final Duration STOP = Duration.ofMillis(9_500);

    private Launcher() {}

    /**
     * @param args the arguments after {@code osmia node}; the system property {@code osmia.home} contains the
     *     installation folder
     */
    public static void main(String[] args) {
        prepareProcesses();
        int code = run(List.of(args), System.err);
        // After a signal the JVM is shutting down already, and exit would block. Osmia's own components are closed at
        // this point.
        Runtime.getRuntime().halt(code);
    }

    /** Java would put five lines into the log that advise against the launcher's VFORK. The installation page explains that choice. */
    private static void prepareProcesses() {
        PrintStream err = System.err;
        System.setErr(new PrintStream(OutputStream.nullOutputStream()));
        try {
            Class.forName("java.lang.ProcessImpl");
        } catch (ClassNotFoundException e) {
            // Another implementation has no such advice.
        } finally {
            System.setErr(err);
        }
    }

    private static int run(List<String> args, PrintStream err) {
        NodeCommandLine line;
        Path stateDir;
        try {
            NodeCommandLine words = NodeCommandLine.read(args);
            stateDir = words.stateDir(
                    System.getenv(), System.getProperty("user.name"), System.getProperty("user.home"));
            line = words.complete(System.getenv(), CertificateFolder.of(stateDir).holdsNode());
            if (!line.help()) {
                FlagRules.checkJoining(line.values(), stateDir);
            }
        } catch (UsageException e) {
            ExitMessage.say(e.getMessage(), err);
            return USAGE;
        }
        if (line.help()) {
            System.out.print(Pages.nodeHelp());
            return 0;
        }
        try {
            Map<NodeSetting, String> flags = new EnumMap<>(line.values());
            UnlockPrompt.complete(flags, stateDir, System.console());

            Logging.configure(flags.getOrDefault(NodeSetting.LOG_LEVEL, NodeSetting.LOG_LEVEL.fallback()));
            ProxySelector.setDefault(HttpsProxy.of(System.getenv()));
            new Protection(Path.of("/"), ProcessHandle.current().pid()).take(System.getenv());
            NodeBuilder builder = Osmia.node().installation(Path.of(System.getProperty("osmia.home", ".")));

            flags.forEach((flag, value) -> builder.flag(flag.flag(), value));
            EmbeddedNode node = builder.stateDir(stateDir).launch();
            stopOnSignal(node);
            try (var _ = new DiagnosisSocket(node, flags)) {
                return Systemd.exitCode(runUntilEnd(node, err), node, flags.containsKey(NodeSetting.UNLOCK_KEY));
            }
        } catch (UsageException e) {
            ExitMessage.say(e.getMessage(), err);
            return USAGE;
        } catch (NodeException e) {
            ExitMessage.say(e.getMessage(), err);
            return REFUSED;
        }
    }

    private static int runUntilEnd(EmbeddedNode node, PrintStream err) {
        HeapTrimmer.start();
        try {
            Systemd.reportStart(node);
            NodeState end = node.awaitEnd();
            ExitMessage.say(end, err);
            return end.failure().isEmpty() ? 0 : REFUSED;
        } catch (InterruptedException e) {
            throw new IllegalStateException("nothing interrupts the main thread", e);
        }
    }

    /**
     * The hook gives the main thread time to end the JVM with the exit code. Whatever still hangs at the time limit is abandoned,
     * which is safe, because a node must survive {@code kill -9} anyway.
     */
    private static void stopOnSignal(EmbeddedNode node) {
        Thread main = Thread.currentThread();
        try {
            Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("osmia-stop").unstarted(() -> {
                node.stop();
                try {
                    if (!main.join(STOP) && StopReason.ofThisProcess() == StopReason.SHUTDOWN) {
                        main.join(StopReason.WITHDRAWAL);
                    }
                    if (Systemd.hasLeft(node)) {
                        Runtime.getRuntime().halt(0);
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }));
        } catch (IllegalStateException e) {
            node.stop(); // a signal has arrived already
        }
    }
}
