package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.text.Words;
import io.osmia.stack.Stack;
import io.osmia.stack.StackException;
import io.osmia.stack.StackInput;
import io.osmia.text.VisibleText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The flags that name the files of a stack. */
final class FileOptions {

    @Option(names = {"-c",
        "--compose-file"}, paramLabel = "FILE", required = true, split = ",", hideParamSyntax = true, description = "Compose file, or - for standard input. Repeatable: later files override earlier ones.")
    private List<Path> files = new ArrayList<>();

    @Option(names = "--env-file", paramLabel = "FILE", description = "File with values for the variables. Repeatable. Default: .env beside the first Compose file.")
    private List<Path> envFiles = new ArrayList<>();

    Stack read(String name, NodeConnection session) {
        if (files.isEmpty()) {
            throw Failure.usage("--compose-file needs the name of a file");
        }
        StackInput input =
                new StackInput(files, envFiles, session.surroundings().environment(), session.surroundings().in());
        try {
            return Stack.read(name, input.withDotEnv(), warning -> Warning.print(session, warning));
        } catch (StackException e) {
            throw Failure.usage(lastProblem(e, session));
        }
    }

    /** Prints the other problems, each in its own line. */
    static String lastProblem(StackException e, NodeConnection session) {
        e.problems().subList(0, e.problems().size() - 1)
                .forEach(problem -> Words.print(session.err(), "osmia: ", VisibleText.message(problem)));
        return e.problems().getLast();
    }
}
