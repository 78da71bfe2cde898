package io.osmia.shell.internal.registry;

import io.osmia.model.ImageReference;
import io.osmia.model.RegistryAuth;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.RemoveSecretRequest;
import io.osmia.wire.swarmkit.Secret;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "logout", description = "Remove the credentials for a registry. Running tasks are not affected.")
final class RegistryLogout extends SessionCommand {

    @Parameters(arity = "0..1", paramLabel = "REGISTRY", description = "Host name, with a port if necessary. Default: docker.io.")
    private String given = ImageReference.DEFAULT_DOMAIN;

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    RegistryLogout(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        String registry = RegistryCommands.registry(given);
        ListSecretsRequest.Builder request = ListSecretsRequest.newBuilder();
        request.getFiltersBuilder().addNames(RegistryAuth.secretName(registry));
        Secret secret = session.upToDateControl().listSecrets(request.build()).getSecretsList().stream()
                .findFirst()
                .orElseThrow(() -> Failure.refused(
                        "the cluster has no credentials for " + registry + "; 'osmia registry ls' lists them"));
        session.control().removeSecret(RemoveSecretRequest.newBuilder().setSecretId(secret.getId()).build());
        output.print(session, secret.getId(), registry, "the credentials for " + registry + " are removed");
    }
}
