package io.osmia.shell.internal.registry;

import io.osmia.model.ImageReference;
import io.osmia.model.RegistryAuth;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Prompt;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import io.osmia.wire.osmia.LoginRequest;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "login", description = "Store or replace the credentials for a registry. Without --username: those of 'docker login' or 'podman login'.", sortOptions = false, footer = {
    "", "  osmia registry login ghcr.io --username anna --password-stdin <token.txt"})
final class RegistryLogin extends SessionCommand {

    /** Exceeds a manager's limit, and bounds the reading of an endless stream. */
    private static final int LARGEST_PASSWORD_KIB = 64;

    @Parameters(arity = "0..1", paramLabel = "REGISTRY", description = "Host name, with a port if necessary. Default: docker.io.")
    private String given = ImageReference.DEFAULT_DOMAIN;

    @Option(names = {"-u", "--username"}, paramLabel = "NAME", description = "User name at the registry.")
    private String username = "";

    @Option(names = "--password-stdin", description = "Read the password or access token from standard input.")
    private boolean passwordStdin;

    @Option(names = "--no-verify", description = "Do not ask the registry whether the credentials are valid.")
    private boolean noVerify;

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    RegistryLogin(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        String registry = RegistryCommands.registry(given);
        if (username.isEmpty() == passwordStdin) {
            throw Failure.usage("--username and --password-stdin have to be given together");
        }
        RegistryAuth auth = passwordStdin ? new RegistryAuth(username, password(), "") : stored(registry);
        String id = session.registries()
                .login(LoginRequest.newBuilder()
                        .setRegistry(registry)
                        .setRegistryAuth(auth.encode(registry))
                        .setSkipVerification(noVerify)
                        .build())
                .getSecretId();
        output.print(session, id, registry, "new tasks pull from " + registry + " with these credentials");
    }

    private String password() {
        Prompt.forInput(session, "password");
        try {
            String password = TextFile.text(session.surroundings().in(), LARGEST_PASSWORD_KIB);
            if (password.isEmpty()) {
                throw Failure.usage("--password-stdin: standard input has no password");
            }
            return password;
        } catch (IOException e) {
            throw Failure.usage("--password-stdin: " + FileErrors.text("standard input", e));
        }
    }

    private RegistryAuth stored(String registry) {
        return new StoredCredentials(session.surroundings().environment()).find(registry, "").orElseThrow(
                () -> Failure.refused("Docker and Podman have no credentials for " + registry
                        + " here; give --username and --password-stdin"));
    }
}
