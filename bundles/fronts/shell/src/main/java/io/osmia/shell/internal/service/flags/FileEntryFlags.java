package io.osmia.shell.internal.service.flags;

import io.osmia.client.OsmiaClient;
import io.osmia.client.text.FileReferenceText;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ConfigReference;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.SecretReference;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Flags of an update that change single secrets or configs. Removals apply first, so that one update can put a new secret into
 * the file of an old one.
 */
@Heading("Mounts, secrets and configs")
final class FileEntryFlags {

    @Option(names = {"--secret-add",
        "--add-secret"}, paramLabel = "SECRET", description = "Add or change a secret. Repeatable.")
    private @Nullable List<String> secrets;

    @Option(names = {"--secret-rm",
        "--rm-secret"}, paramLabel = "SECRET", description = "Remove a secret. Repeatable.")
    private @Nullable List<String> secretsRemoved;

    @Option(names = {"--config-add",
        "--add-config"}, paramLabel = "CONFIG", description = "Add or change a config. Repeatable.")
    private @Nullable List<String> configs;

    @Option(names = {"--config-rm",
        "--rm-config"}, paramLabel = "CONFIG", description = "Remove a config. Repeatable.")
    private @Nullable List<String> configsRemoved;

    void mergeInto(ServiceSpec.Builder spec, OsmiaClient client) {
        if (secrets != null || secretsRemoved != null) {
            ContainerSpec.Builder container = spec.getTaskBuilder().getContainerBuilder();
            List<SecretReference> left = left("secret", container.getSecretsList(), secretsRemoved,
                    SecretReference::getSecretName, SecretReference::getSecretId);
            List<SecretReference> added = FileReferenceText.secrets(EntryFlags.given(secrets), client);
            container.clearSecrets().addAllSecrets(
                    EntryFlags.changed("secret", secret -> secret.getFile().getName(), left, added, null));
        }
        if (configs != null || configsRemoved != null) {
            ContainerSpec.Builder container = spec.getTaskBuilder().getContainerBuilder();
            List<ConfigReference> left = left("config", container.getConfigsList(), configsRemoved,
                    ConfigReference::getConfigName, ConfigReference::getConfigId);
            List<ConfigReference> added = FileReferenceText.configs(EntryFlags.given(configs), client);
            container.clearConfigs().addAllConfigs(
                    EntryFlags.changed("config", config -> config.getFile().getName(), left, added, null));
        }
    }

    private static <T> List<T> left(
            String kind,
            List<T> before,
            @Nullable List<String> removed,
            Function<T, String> name,
            Function<T, String> id) {
        List<T> left = new ArrayList<>(before);
        for (String word : EntryFlags.given(removed)) {
            if (!left.removeIf(reference -> name.apply(reference).equals(word) || id.apply(reference).equals(word))) {
                throw Failure.refused("there is no " + kind + " " + word + " to remove");
            }
        }
        return left;
    }
}
