package io.osmia.shell.internal.stack;

import io.grpc.StatusRuntimeException;
import io.osmia.client.connect.NotReachableException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.text.Words;
import io.osmia.stack.ServiceChoice;
import io.osmia.stack.Stack;
import io.osmia.stack.Stacks;
import io.osmia.stack.model.StackException;
import io.osmia.text.VisibleText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that name the files of a stack. */
final class FileOptions extends ProjectOptions.WithShortFile {

    @Option(names = {"-c",
        "--compose-file"}, paramLabel = "FILE", split = ",", hideParamSyntax = true, description = "Compose file, or - for standard input. Repeatable: later files override earlier ones. Default: compose.yaml and its override file, as Compose finds them.")
    private @Nullable List<Path> files;

    @Option(names = "--compose", description = "Compose mode: read the files as Docker Compose does. The stack remembers this until --compose=false. Default without -c.")
    private @Nullable Boolean compose;

    private final List<String> warnings = new ArrayList<>();

    /** The warnings that were printed while the files were read. */
    List<String> warnings() {
        return warnings;
    }

    @Override
    List<Path> files() {
        if (files != null && namesProjectFiles()) {
            throw Failure.usage("give either -c, as for 'docker stack deploy', or -f, as for Compose");
        }
        return files == null ? super.files() : files;
    }

    /** Whether -f is given. */
    boolean namesProjectFiles() {
        return !super.files().isEmpty();
    }

    /** Whether the flags choose Compose mode. */
    boolean isCompose() {
        return compose == null ? files == null : compose;
    }

    /** Reads the files as the flags say, or else as at the last deployment. */
    Stack readAsDeployed(String stack, NodeConnection session, ServiceChoice choice) {
        if (compose != null || files == null) {
            return read(stack, session, isCompose(), choice);
        }
        boolean remembered;
        try {
            remembered = new Stacks(session.client().linearizable()).isCompose(stack);
        } catch (NotReachableException | StatusRuntimeException e) {
            read(stack, session, false, choice); // mistakes in the files come first, also without a node
            throw e;
        }
        return read(stack, session, remembered, choice);
    }

    Stack read(String stack, NodeConnection session, boolean asCompose, ServiceChoice choice) {
        if (files().isEmpty() && (files != null || session.isInNode())) {
            throw Failure.usage("--compose-file needs the name of a file");
        }
        return read(session, stack, asCompose, choice, warning -> {
            warnings.add(warning);
            Warning.print(session, warning);
        });
    }

    /** Prints the other problems, each in its own line. */
    static String lastProblem(StackException e, NodeConnection session) {
        e.problems().subList(0, e.problems().size() - 1)
                .forEach(problem -> Words.print(session.err(), "osmia: ", VisibleText.message(problem)));
        return e.problems().getLast();
    }
}
