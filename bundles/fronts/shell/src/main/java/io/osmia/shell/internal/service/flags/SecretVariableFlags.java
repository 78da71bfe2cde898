package io.osmia.shell.internal.service.flags;

import io.osmia.client.OsmiaClient;
import io.osmia.client.text.FileReferenceText;
import io.osmia.client.text.Pairs;
import io.osmia.client.text.Pairs.Pair;
import io.osmia.model.SecretVariables;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The flag for variables that get the value of a secret. */
@Heading(ListFlags.FILES)
final class SecretVariableFlags {

    @Option(names = "--env-secret", paramLabel = "KEY=SECRET", description = "Add or change an environment variable that gets the value of a secret on the node. Repeatable.")
    private List<String> variables = new ArrayList<>();

    void mergeInto(ServiceSpec.Builder spec, OsmiaClient client) {
        for (String word : variables) {
            Pair pair = Pairs.parse(word, "variable", "KEY=SECRET");
            String name = client.secrets().get(pair.value()).getSpec().getAnnotations().getName();
            ContainerSpec.Builder container = spec.getTaskBuilder().getContainerBuilder();
            List<String> others = container.getEnvList().stream()
                    .filter(entry -> !(entry + "=").startsWith(pair.key() + "=")).toList();
            container.clearEnv().addAllEnv(others).addEnv(pair.key() + "=" + SecretVariables.template(name));
        }
    }

    /** Adds the secrets that new variables name. A secret that is taken from an old variable is left for the manager to refuse. */
    static void addSecretsOfVariables(ServiceSpec.Builder spec, ServiceSpec stored, OsmiaClient client) {
        List<String> added = new ArrayList<>(spec.getTask().getContainer().getEnvList());
        added.removeAll(stored.getTask().getContainer().getEnvList());
        FileReferenceText
                .secrets(SecretVariables.unreferenced(added, spec.getTask().getContainer().getSecretsList()), client)
                .forEach(secret -> spec.getTaskBuilder().getContainerBuilder().addSecrets(secret));
    }
}
