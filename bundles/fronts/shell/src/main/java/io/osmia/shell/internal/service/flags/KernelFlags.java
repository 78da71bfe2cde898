package io.osmia.shell.internal.service.flags;

import static io.osmia.shell.internal.service.flags.ListFlags.container;
import io.osmia.client.text.SecurityOptions;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for kernel and engine settings of a container. An empty value clears a list. */
@Heading(ListFlags.KERNEL)
final class KernelFlags {

    @Option(names = "--read-only", arity = "0..1", paramLabel = "true|false", fallbackValue = "true", description = "Mount the root file system of the containers read-only.")
    private @Nullable Boolean readOnly;

    @Option(names = "--security-opt", paramLabel = "OPTION", description = "no-new-privileges, apparmor=unconfined, seccomp=unconfined, label=disable, or label=user:NAME (also role, type, level); replaces all existing values. Repeatable.")
    private @Nullable List<String> security;

    @Option(names = "--isolation", paramLabel = "default|process|hyperv", description = "Isolation on Windows nodes.")
    private @Nullable String isolation;

    void mergeInto(ServiceSpec.Builder spec) {
        if (readOnly != null) {
            container(spec).setReadOnly(readOnly);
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
}
