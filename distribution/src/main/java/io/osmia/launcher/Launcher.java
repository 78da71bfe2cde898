package io.osmia.launcher;

import io.osmia.raft.StateDirectory;
import io.osmia.raft.StateException;
import io.osmia.text.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;

/** Entry point of {@code osmia node}: runs a node in the foreground. */
public final class Launcher {

    private static final int REFUSED = 1;
    private static final int USAGE = 2;

    /** Interval of the checks whether virtual threads still run. */
    private static final Duration LOOK = Duration.ofMillis(500);

    private Launcher() {}

    /**
     * @param args the arguments after {@code osmia node}; the system property {@code osmia.home} contains the
     *     installation folder
     */
    public static void main(String[] args) {
        int code = run(List.of(args), System.err);
        ExitMessage.say(System.err);
        // Felix and netty leave non-daemon threads behind that would keep the JVM alive. Osmia's own components are
        // closed at this point.
        Runtime.getRuntime().halt(code);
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
            Terminal.error(err, "osmia node: " + e.getMessage());
            return USAGE;
        }
        if (line.help()) {
            Help.print(System.out);
            return 0;
        }
        Path home = Path.of(System.getProperty("osmia.home", ".")).toAbsolutePath();
        try (StateDirectory state = StateDirectory.open(stateDir)) {
            Map<String, String> properties = line.properties();
            UnlockPrompt.complete(properties, state.path(), System.console());
            Logging.configure(properties.getOrDefault(NodeFlag.LOG_LEVEL.key(), "info"));
            Logger log = Logger.getLogger(Launcher.class.getName());
            state.raiseFormat();
            FelixRuntime runtime = new FelixRuntime(home, state.path(), properties);
            System.setOut(ExitMessage.untilThen(System.out, runtime::isToldToStop));
            CarrierWatchdog.watch(LOOK, log::warning);
            return runtime.run();
        } catch (UsageException e) {
            Terminal.error(err, "osmia node: " + e.getMessage());
            return USAGE;
        } catch (StateException e) {
            Terminal.error(err, "osmia node: " + e.getMessage());
            return REFUSED;
        } catch (IOException e) {
            Terminal.error(err, "osmia node: cannot start from " + home + ": " + e);
            return REFUSED;
        }
    }
}
