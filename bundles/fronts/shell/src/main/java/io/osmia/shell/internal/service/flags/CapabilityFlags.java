package io.osmia.shell.internal.service.flags;

import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that add kernel capabilities to the executor's defaults, or drop some. */
@Heading(ListFlags.KERNEL)
final class CapabilityFlags {

    private static final String PREFIX = "CAP_";

    @Option(names = {"--add-capability",
        "--cap-add"}, paramLabel = "NAME", description = "Kernel capability to add, such as NET_ADMIN. Repeatable.")
    private @Nullable List<String> added;

    @Option(names = {"--rm-capability",
        "--cap-drop"}, paramLabel = "NAME", description = "Kernel capability to drop. Repeatable.")
    private @Nullable List<String> removed;

    void mergeInto(ServiceSpec.Builder service) {
        List<String> toAdd = added == null ? List.of() : added;
        List<String> toRemove = removed == null ? List.of() : removed;
        if (toAdd.isEmpty() && toRemove.isEmpty()) {
            return;
        }
        toAdd.stream().filter(isIn(toRemove)).findFirst().ifPresent(both -> {
            throw new IllegalArgumentException("capability " + both + " is both added and removed");
        });
        ContainerSpec.Builder spec = service.getTaskBuilder().getContainerBuilder();
        List<String> had = List.copyOf(spec.getCapabilityAddList());
        List<String> lacked = List.copyOf(spec.getCapabilityDropList());
        spec.clearCapabilityAdd().addAllCapabilityAdd(changed(had, toAdd, toRemove));
        spec.clearCapabilityDrop().addAllCapabilityDrop(changed(lacked, toRemove, toAdd));
    }

    private static List<String> changed(List<String> former, List<String> more, List<String> less) {
        return Stream.concat(former.stream().filter(isIn(less).or(isIn(more)).negate()), more.stream()).toList();
    }

    /** Engines take names in any case, with or without the kernel's prefix. */
    private static Predicate<String> isIn(List<String> names) {
        return name -> names.stream().anyMatch(other -> plain(other).equals(plain(name)));
    }

    private static String plain(String name) {
        String upper = name.toUpperCase(Locale.ROOT);
        return upper.startsWith(PREFIX) ? upper.substring(PREFIX.length()) : upper;
    }
}
