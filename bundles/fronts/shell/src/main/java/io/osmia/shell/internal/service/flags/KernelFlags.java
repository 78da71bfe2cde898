package io.osmia.shell.internal.service.flags;

import io.osmia.client.text.Pairs;
import io.osmia.client.text.SecurityOptions;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.Setting;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for kernel and engine settings of a container. An empty value clears a list. */
@Heading("Privileges and kernel")
final class KernelFlags {

    @Option(names = "--read-only", arity = "0..1", paramLabel = "true|false", fallbackValue = "true", description = "Mount the root file system of the containers read-only.")
    private @Nullable Boolean readOnly;

    @Option(names = "--group", paramLabel = "GROUP", description = "Supplementary group; replaces all. Repeatable.")
    private @Nullable List<String> groups;

    @Option(names = "--sysctl", paramLabel = "KEY=VALUE", description = "Kernel parameter; replaces all. Repeatable.")
    private @Nullable List<String> sysctls;

    @Option(names = "--container-label", paramLabel = "KEY=VALUE", description = "Label of the containers; replaces all. Repeatable.")
    private @Nullable List<String> labels;

    @Option(names = "--security-opt", paramLabel = "OPTION", description = "no-new-privileges, apparmor=unconfined, seccomp=unconfined, label=disable, or label=user:NAME (also role, type, level); replaces all. Repeatable.")
    private @Nullable List<String> security;

    @Option(names = "--isolation", paramLabel = "default|process|hyperv", description = "Isolation on Windows nodes.")
    private @Nullable String isolation;

    void mergeInto(ServiceSpec.Builder spec) {
        if (readOnly != null) {
            container(spec).setReadOnly(readOnly);
        }
        if (groups != null) {
            container(spec).clearGroups().addAllGroups(EntryText.nonEmpty(groups));
        }
        if (sysctls != null) {
            container(spec).clearSysctls().putAllSysctls(Pairs.parse(EntryText.nonEmpty(sysctls), "sysctl"));
        }
        if (labels != null) {
            // Flags of their own set the labels for host access, so users do not expect to repeat them here.
            Map<String, String> kept = new TreeMap<>(container(spec).getLabelsMap());
            kept.keySet().removeIf(key -> ServiceSettings.TABLE.named(key).filter(Setting::ofContainer).isEmpty());
            container(spec).clearLabels().putAllLabels(kept)
                    .putAllLabels(Pairs.parse(EntryText.nonEmpty(labels), "container label"));
        }
        if (security != null) {
            container(spec).setPrivileges(SecurityOptions.parse(EntryText.nonEmpty(security)));
        }
        if (isolation != null) {
            container(spec).setIsolation(switch (isolation) {
                case "default" -> ContainerSpec.Isolation.ISOLATION_DEFAULT;
                case "process" -> ContainerSpec.Isolation.ISOLATION_PROCESS;
                case "hyperv" -> ContainerSpec.Isolation.ISOLATION_HYPERV;
                default -> throw new IllegalArgumentException(
                        "--isolation takes default, process or hyperv, not '" + isolation + "'");
            });
        }
    }

    private static ContainerSpec.Builder container(ServiceSpec.Builder spec) {
        return spec.getTaskBuilder().getContainerBuilder();
    }
}
