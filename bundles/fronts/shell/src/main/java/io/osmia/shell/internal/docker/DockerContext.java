package io.osmia.shell.internal.docker;

import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.QuotedWords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "context", description = "Create or replace a Docker context for this cluster. Runs the docker command.")
final class DockerContext extends SessionCommand {

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "Name of the context. Default: osmia.")
    private String name = "osmia";

    @Mixin
    private final DockerEndpoint endpoint = new DockerEndpoint();

    DockerContext(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws InterruptedException {
        List<String> fields = new ArrayList<>(List.of("host=" + endpoint.host(session)));
        endpoint.certificates(session).ifPresent(folder -> List.of("ca", "cert", "key")
                .forEach(file -> fields.add(file + "=" + folder.resolve(file + ".pem"))));
        // Docker reads the fields as CSV, and a path may contain a comma.
        String csv = fields.stream().map(field -> '"' + field.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(","));
        String verb = context("inspect").isEmpty() ? "update" : "create";
        Optional<String> error = context(verb, "--description", "Osmia", "--docker", csv);
        if (error.isPresent()) {
            throw Failure.refused("docker context " + verb + " " + name + " has failed: " + error.get());
        }
        session.out().println("The Docker context " + name + " points to this cluster. To use it:");
        session.out().println();
        Words.printCommand(session.out(), "docker context use " + QuotedWords.quote(name));
    }

    /** Runs a command of {@code docker context} on the context; returns its output if it fails. */
    private Optional<String> context(String... words) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("docker", "context"));
        command.addAll(List.of(words));
        command.addAll(List.of("--", name));
        try {
            ProgramResult docker = Program.of(command).environment(session.surroundings().environment()).mergeErrors()
                    .run(Program.NO_TIME_LIMIT);
            return docker.succeeded() ? Optional.empty() : Optional.of(docker.output().strip());
        } catch (IOException e) {
            throw Failure.refused("the docker command cannot be run: " + e.getMessage()
                    + "; install it, or use 'osmia docker env' for other clients");
        }
    }
}
