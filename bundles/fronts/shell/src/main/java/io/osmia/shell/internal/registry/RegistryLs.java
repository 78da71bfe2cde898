package io.osmia.shell.internal.registry;

import io.osmia.model.RegistryAuth;
import io.osmia.shell.internal.command.ListCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.Secret;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;

@Command(name = "ls", description = "List the registries for which the cluster has credentials.")
final class RegistryLs extends ListCommand<Secret> {

    RegistryLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Secret> ask() {
        ListSecretsRequest.Builder request = ListSecretsRequest.newBuilder();
        request.getFiltersBuilder().addNamePrefixes(RegistryAuth.SECRET_PREFIX);
        return session.control().listSecrets(request.build()).getSecretsList().stream()
                .sorted(Comparator.comparing(RegistryLs::registry))
                .toList();
    }

    private static String registry(Secret secret) {
        return secret.getSpec().getAnnotations().getName().substring(RegistryAuth.SECRET_PREFIX.length());
    }

    @Override
    protected void print(List<Secret> secrets) {
        TextTable table = new TextTable("ID", "Registry", "Updated");
        for (Secret secret : secrets) {
            table.row(secret.getId(), registry(secret), Age.of(secret.getMeta().getUpdatedAt(), session.now()));
        }
        table.print(session.out());
    }
}
