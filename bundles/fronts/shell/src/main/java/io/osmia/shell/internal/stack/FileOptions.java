package io.osmia.shell.internal.stack;

import io.grpc.StatusRuntimeException;
import io.osmia.client.connect.NotReachableException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.text.Words;
import io.osmia.stack.Stack;
import io.osmia.stack.StackException;
import io.osmia.stack.StackInput;
import io.osmia.stack.Stacks;
import io.osmia.text.VisibleText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that name the files of a stack. */
final class FileOptions {

    @Option(names = {"-c",
        "--compose-file"}, paramLabel = "FILE", split = ",", hideParamSyntax = true, description = "Compose file, or - for standard input. Repeatable: later files override earlier ones. Default: compose.yaml and its override file, as Compose finds them.")
    private @Nullable List<Path> files;

    @Option(names = "--env-file", paramLabel = "FILE", description = "File with values for the variables. Repeatable. Default: .env beside the first Compose file.")
    private List<Path> envFiles = new ArrayList<>();

    @Option(names = "--compose", description = "Read the files as Docker Compose does. The stack remembers that, until --compose=false. Default without -c.")
    private @Nullable Boolean compose;

    /** Whether the flags choose the Compose reading. */
    boolean isCompose() {
        return compose == null ? files == null : compose;
    }

    /** Reads the files as the flags say, or else as at the last deployment. */
    Stack readAsDeployed(String name, NodeConnection session) {
        if (compose != null || files == null) {
            return read(name, session, isCompose());
        }
        boolean remembered;
        try {
            remembered = new Stacks(session.client().linearizable()).isCompose(name);
        } catch (NotReachableException | StatusRuntimeException e) {
            read(name, session, false); // mistakes in the files come first, also without a node
            throw e;
        }
        return read(name, session, remembered);
    }

    Stack read(String name, NodeConnection session, boolean asCompose) {
        if (files == null ? session.isInNode() : files.isEmpty()) {
            throw Failure.usage("--compose-file needs the name of a file");
        }
        StackInput input =
                new StackInput(files == null ? List.of() : files, envFiles, session.surroundings().environment(),
                        session.surroundings().in()).withCompose(asCompose);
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
