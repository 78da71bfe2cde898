package io.osmia.shell.internal.service.flags;

import io.osmia.client.OsmiaClient;
import io.osmia.client.text.FileReferenceText;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ConfigReference;
import io.osmia.wire.swarmkit.SecretReference;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for the secrets and configs of tasks; each replaces the whole list. */
@Heading("Mounts, secrets and configs")
final class FileFlags {

    @Option(names = "--secret", paramLabel = "SECRET", description = {
        "Secret as a file in /run/secrets; replaces all. Repeatable. With another name, owner or mode:",
        "  source=SECRET,target=FILE,uid=0,gid=0,mode=0444"})
    private @Nullable List<String> secrets;

    @Option(names = "--config", paramLabel = "CONFIG", description = "Config as a file in /; replaces all. Repeatable. Written like --secret.")
    private @Nullable List<String> configs;

    void mergeInto(ServiceSpec.Builder spec, OsmiaClient client) {
        if (secrets != null) {
            List<SecretReference> given = FileReferenceText.secrets(secrets, client);
            spec.getTaskBuilder().getContainerBuilder().clearSecrets().addAllSecrets(given);
        }
        if (configs != null) {
            List<ConfigReference> given = FileReferenceText.configs(configs, client);
            spec.getTaskBuilder().getContainerBuilder().clearConfigs().addAllConfigs(given);
        }
    }
}
