package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.stack.ServiceChoice;
import io.osmia.stack.Stack;
import io.osmia.stack.model.StackException;
import io.osmia.stack.model.StackInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags with which Compose chooses a project. They may also stand before the command: see {@code ComposeFlags}. */
class ProjectOptions {

    @Option(names = {"-p",
        "--project-name"}, paramLabel = "STACK", description = "Name of the stack. Default: that of the Compose project in this folder.")
    String name = "";

    @Option(names = "--file", paramLabel = "FILE", description = "A file of the Compose project; also as 'stack -f FILE COMMAND'. Repeatable. Default: compose.yaml and its override file.")
    List<Path> projectFiles = new ArrayList<>();

    @Option(names = "--env-file", paramLabel = "FILE", description = "File with values for the variables. Repeatable. Default: .env beside the first Compose file.")
    private List<Path> envFiles = new ArrayList<>();

    @Option(names = "--profile", paramLabel = "PROFILE", description = "Include the services of this profile. Repeatable. Default: COMPOSE_PROFILES.")
    private List<String> profiles = new ArrayList<>();

    /** Adds -f as the short form of --file, for the commands in which it has no other meaning. */
    static class WithShortFile extends ProjectOptions {

        @Option(names = "-f", paramLabel = "FILE", description = "The same as --file.")
        private List<Path> more = new ArrayList<>();

        @Override
        List<Path> files() {
            return Stream.concat(projectFiles.stream(), more.stream()).toList();
        }
    }

    List<Path> files() {
        return projectFiles;
    }

    private StackInput input(NodeConnection session, boolean asCompose) {
        Map<String, String> environment = new HashMap<>(session.surroundings().environment());
        if (!profiles.isEmpty()) {
            environment.put("COMPOSE_PROFILES", String.join(",", profiles));
        }
        return new StackInput(files(), envFiles, environment, session.surroundings().in()).withCompose(asCompose)
                .withDotEnv();
    }

    private boolean hasFiles(NodeConnection session) {
        return session.isInUsersFolder() && Stack.hasFiles(input(session, true));
    }

    /** Whether the files describe the stack. With -p alone, they may be those of any project. */
    boolean hasFilesOfStack(NodeConnection session) {
        if (!hasFiles(session)) {
            return false;
        }
        boolean own = name.isEmpty() || !files().isEmpty()
                || name.equals(reading(session, () -> Stack.projectName(input(session, true))));
        if (!own) {
            Warning.print(session,
                    "the Compose project in this folder is not called " + name
                            + ", so its files are not used; to use them, add -f FILE");
        }
        return own;
    }

    /** The name of the stack. */
    String stack(NodeConnection session) {
        if (!name.isEmpty()) {
            return StackName.checked(name);
        }
        if (!hasFiles(session)) {
            throw Failure.usage("there is no Compose project here; change to its folder, or name the stack with -p");
        }
        return reading(session, () -> Stack.projectName(input(session, true)));
    }

    /** The name of the stack, for a command that changes it. Refuses a stack that belongs to another folder. */
    String stackToChange(NodeConnection session) {
        String stack = stack(session);
        try {
            if (name.isEmpty()) {
                Stack.requireOwner(stack, input(session, true), session.client(),
                        warning -> Warning.print(session, warning));
            }
            return stack;
        } catch (StackException e) {
            throw Failure
                    .refused(e.problems().getFirst().split("; ", 2)[0] + "; if you mean that stack, give -p " + stack);
        }
    }

    /** The project of the files, for a command that has to work without them too. Empty if they have mistakes. */
    Optional<Stack> peek(NodeConnection session) {
        try {
            return !session.isInUsersFolder() || files().stream().anyMatch(file -> !Files.isRegularFile(file))
                    ? Optional.empty() // a pipe can only be read once
                    : Optional.of(Stack.read("", input(session, true), _ -> {}));
        } catch (StackException e) {
            return Optional.empty();
        }
    }

    Stack read(NodeConnection session, String stack, boolean asCompose, ServiceChoice choice,
            Consumer<String> warnings) {
        return reading(session, () -> Stack.read(stack, input(session, asCompose), choice, warnings));
    }

    private static <T> T reading(NodeConnection session, Supplier<T> step) {
        try {
            return step.get();
        } catch (StackException e) {
            throw Failure.usage(FileOptions.lastProblem(e, session));
        }
    }
}
