package io.osmia.shell.internal.docker;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.text.QuotedWords;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "env", description = "Print the environment variables with which docker talks to this cluster.", footer = {
    "", "As in:", "  eval \"$(osmia docker env)\""})
final class DockerEnv extends SessionCommand {

    @Mixin
    private final DockerEndpoint endpoint = new DockerEndpoint();

    @Option(names = {"-u", "--unset"}, description = "Print commands that unset the environment variables instead.")
    private boolean unset;

    DockerEnv(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        if (unset) {
            session.out().println("unset DOCKER_HOST DOCKER_TLS_VERIFY DOCKER_CERT_PATH");
            return;
        }
        String host = endpoint.host(session);
        Optional<Path> certificates = endpoint.certificates(session);
        session.out().println("unset DOCKER_CONTEXT DOCKER_TLS DOCKER_TLS_VERIFY DOCKER_CERT_PATH");
        session.out().println("export DOCKER_HOST=" + QuotedWords.quote(host));
        certificates.ifPresent(folder -> session.out()
                .println("export DOCKER_TLS_VERIFY=1 DOCKER_CERT_PATH=" + QuotedWords.quote(folder.toString())));
    }
}
