package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.service.flags.EntryText;
import io.osmia.text.Terminal;
import io.osmia.wire.osmia.ExecStart;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The flags of {@code stack exec} and {@code stack run}. As in Compose, input and a terminal are the default. */
final class ProgramOptions {

    @Option(names = {"-i",
        "--interactive"}, fallbackValue = "true", description = "Forward standard input (default), unless --interactive=false.")
    private @Nullable Boolean interactive;

    @Option(names = {"-t", "--tty"}, description = "Give the program a terminal. Default if you are at one.")
    private boolean tty;

    @Option(names = {"-T", "--no-tty", "--no-TTY"}, description = "Give the program no terminal.")
    private boolean noTty;

    @Option(names = {"-e",
        "--env"}, paramLabel = "KEY[=VALUE]", description = "Set an environment variable. Without a value: the value in your environment. Repeatable.")
    private List<String> env = new ArrayList<>();

    @Option(names = {"-w",
        "--workdir"}, paramLabel = "DIR", description = "Working directory. Default: that of the service.")
    private String dir = "";

    @Option(names = {"-u", "--user"}, paramLabel = "USER", description = "User. Default: that of the service.")
    private String user = "";

    @Parameters(index = "0", paramLabel = "NAME", description = "The service, by its name in the files.")
    String key = "";

    @Parameters(index = "1..*", paramLabel = "COMMAND", description = "The program and its arguments.")
    List<String> command = new ArrayList<>();

    /** Flags after the service belong to the program. */
    @Spec(Spec.Target.MIXEE)
    void stopAtTheService(CommandSpec spec) {
        spec.parser().stopAtPositional(true);
    }

    /** Without the task. */
    ExecStart.Builder start(NodeConnection session) {
        boolean input = interactive == null ? !session.isInNode() : interactive;
        boolean atTerminal = session.surroundings().in().equals(System.in) && Terminal.is(0) && Terminal.is(1);
        if (tty && !atTerminal) {
            throw Failure
                    .usage("--tty needs a terminal, and does not work in a pipe or in 'osmia shell'; leave out -t");
        }
        return ExecStart.newBuilder().addAllCommand(command).setDir(dir).setUser(user).setStdin(input)
                .setTty(atTerminal && input && !noTty)
                .addAllEnv(Failure.parsing(() -> EntryText.environment(env, session.surroundings().environment())));
    }
}
