package io.osmia.shell.internal.service.flags;

import io.osmia.client.text.MountFields;
import io.osmia.client.text.MountText;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for mounts; the given mounts replace all mounts of the same type. */
@Heading("Mounts, secrets and configs")
final class MountFlags {

    @Option(names = "--bind", paramLabel = "SRC:DST[:ro]", description = "Path of the node inside the container. Repeatable.")
    private @Nullable List<String> binds;

    @Option(names = "--volume", paramLabel = "[NAME:]DST[:ro]", description = "Volume inside the container. Repeatable.")
    private @Nullable List<String> volumes;

    @Option(names = "--tmpfs", paramLabel = "DST[:OPTIONS]", description = "Folder in memory; options: size=64m,mode=1777,ro,rw,exec,noexec. Repeatable.")
    private @Nullable List<String> tmpfs;

    @Option(names = "--mount", paramLabel = "type=TYPE,src=SRC,dst=DST", description = {
        "Mount as Docker writes it. TYPE: volume (default), bind, tmpfs, or cluster for a volume of the cluster (src=group:NAME: any of a group). Repeatable.",
        "Further fields: " + MountFields.OPTIONS + "."})
    private @Nullable List<String> mounts;

    void mergeInto(ServiceSpec.Builder spec) {
        List<Mount> given = parse(binds, volumes, tmpfs, mounts);
        if (given.isEmpty()) {
            return;
        }
        Set<Mount.Type> types = given.stream().map(Mount::getType).collect(Collectors.toSet());
        List<Mount> kept = spec.getTask().getContainer().getMountsList().stream()
                .filter(mount -> !types.contains(mount.getType()))
                .toList();
        spec.getTaskBuilder().getContainerBuilder().clearMounts().addAllMounts(kept).addAllMounts(given);
    }

    /** Parses the values of the four mount flags; a flag that is not given is null. */
    static List<Mount> parse(@Nullable List<String> binds, @Nullable List<String> volumes, @Nullable List<String> tmpfs,
            @Nullable List<String> mounts) {
        return Stream.of(
                EntryFlags.given(binds).stream().map(MountText::bind),
                EntryFlags.given(volumes).stream().map(MountText::volume),
                EntryFlags.given(tmpfs).stream().map(MountText::tmpfs),
                EntryFlags.given(mounts).stream().map(MountFields::parse))
                .flatMap(Function.identity())
                .toList();
    }
}
