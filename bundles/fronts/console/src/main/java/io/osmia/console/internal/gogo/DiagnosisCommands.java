package io.osmia.console.internal.gogo;

import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import io.osmia.shell.offline.NodeDiagnosis;
import io.osmia.shell.process.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Process;

/** What an administrator without a login on the machine needs to look into this node. */
public final class DiagnosisCommands {

    static final String SCOPE = "node";
    static final List<String> NAMES = List.of("log", "loglevel", "threads", "doctor");

    private static final Duration DOCTOR_LIMIT = Duration.ofMinutes(2);

    private final Path home;
    private final Path stateDir;

    /** @param home the folder of the distribution */
    DiagnosisCommands(Path home, Path stateDir) {
        this.home = home;
        this.stateDir = stateDir;
    }

    @Descriptor("prints the end of this node's log")
    public String log(String[] words) throws InterruptedException {
        requireNone("log", words);
        return ask("debug-log");
    }

    @Descriptor("changes this node's log level until it stops")
    public String loglevel(@Descriptor("error|warn|info|debug") String[] words) throws InterruptedException {
        if (words.length != 1 || !NodeDiagnosis.LEVELS.contains(words[0])) {
            throw new LineRefusal(ExitCode.USAGE, "write 'loglevel " + String.join("|", NodeDiagnosis.LEVELS) + "'");
        }
        return ask(words[0]);
    }

    @Descriptor("prints the threads of this node with their stacks")
    public String threads(String[] words) throws InterruptedException {
        requireNone("threads", words);
        return ask("threads");
    }

    @Descriptor("runs 'osmia node doctor' on this node's machine")
    public void doctor(String[] words) throws InterruptedException {
        requireNone("doctor", words);
        try {
            ProgramResult result = Program
                    .of(home.resolve("bin/osmia").toString(), "node", "doctor", "--state-dir", stateDir.toString())
                    .environment(Map.of("OSMIA_JAVA_HOME", System.getProperty("java.home"))).mergeErrors()
                    .run(DOCTOR_LIMIT);
            Process.Utils.current().out().println(visible(result.output()));
            if (!result.succeeded()) {
                throw new LineRefusal(ExitCode.REFUSED, "'node doctor' has found a problem");
            }
        } catch (IOException e) {
            throw new LineRefusal(ExitCode.REFUSED, "'node doctor' cannot run: " + e.getMessage());
        }
    }

    private static void requireNone(String command, String[] words) {
        if (words.length > 0) {
            throw new LineRefusal(ExitCode.USAGE,
                    "'" + command + "' takes no arguments; filter its output with 'grep' or 'tail'");
        }
    }

    private String ask(String request) throws InterruptedException {
        try {
            return visible(NodeDiagnosis.ask(stateDir, request));
        } catch (IOException e) {
            throw new LineRefusal(ExitCode.REFUSED, String.valueOf(e.getMessage()));
        }
    }

    private static String visible(String text) {
        return BundleCommands.visible(text.replace("\t", "    ").lines().toList());
    }
}
