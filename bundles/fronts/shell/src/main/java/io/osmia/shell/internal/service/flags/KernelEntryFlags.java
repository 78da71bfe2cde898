package io.osmia.shell.internal.service.flags;

import io.osmia.client.text.Pairs;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags of an update that change some groups, kernel parameters or container labels, and leave the others. */
@Heading("Privileges and kernel")
final class KernelEntryFlags {

    @Option(names = "--group-add", paramLabel = "GROUP", description = "Add a supplementary group. Repeatable.")
    private @Nullable List<String> groups;

    @Option(names = "--group-rm", paramLabel = "GROUP", description = "Remove a supplementary group. Repeatable.")
    private @Nullable List<String> groupsRemoved;

    @Option(names = "--sysctl-add", paramLabel = "KEY=VALUE", description = "Add a kernel parameter. Repeatable.")
    private @Nullable List<String> sysctls;

    @Option(names = "--sysctl-rm", paramLabel = "KEY", description = "Remove a kernel parameter. Repeatable.")
    private @Nullable List<String> sysctlsRemoved;

    @Option(names = "--container-label-add", paramLabel = "KEY=VALUE", description = "Add a label of the containers. Repeatable.")
    private @Nullable List<String> labels;

    @Option(names = "--container-label-rm", paramLabel = "KEY", description = "Remove a label of the containers. Repeatable.")
    private @Nullable List<String> labelsRemoved;

    void mergeInto(ServiceSpec.Builder spec) {
        if (Stream.of(groups, groupsRemoved, sysctls, sysctlsRemoved, labels, labelsRemoved)
                .allMatch(Objects::isNull)) {
            return;
        }
        ContainerSpec former = spec.getTask().getContainer();
        spec.getTaskBuilder().getContainerBuilder()
                .clearGroups()
                .addAllGroups(EntryFlags.words("group", former.getGroupsList(), groups, groupsRemoved))
                .clearSysctls()
                .putAllSysctls(changed("sysctl", former.getSysctlsMap(), sysctls, sysctlsRemoved))
                .clearLabels()
                .putAllLabels(changed("container label", former.getLabelsMap(), labels, labelsRemoved));
    }

    /** Docker's {@code --sysctl-rm} takes {@code KEY=VALUE} too, and only looks at the key. */
    private static Map<String, String> changed(
            String what, Map<String, String> before, @Nullable List<String> added, @Nullable List<String> removed) {
        Map<String, String> entries = new TreeMap<>(before);
        for (String word : EntryFlags.given(removed)) {
            if (entries.remove(word.split("=", 2)[0]) == null) {
                throw Failure.refused("there is no " + what + " " + word + " to remove");
            }
        }
        entries.putAll(Pairs.parse(EntryFlags.given(added), what));
        return entries;
    }
}
