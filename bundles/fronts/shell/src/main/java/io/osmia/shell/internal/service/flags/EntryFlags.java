package io.osmia.shell.internal.service.flags;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.Heading;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ContainerSpec.Ulimit;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.PlacementPreference;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Flags of an update that change single entries of lists. An added entry replaces the entry with the same key. */
@Heading("Single entries of lists")
public final class EntryFlags {

    @Option(names = "--env-add", paramLabel = "KEY[=VALUE]", description = "Add or change a variable. Repeatable.")
    private @Nullable List<String> env;

    @Option(names = "--env-rm", paramLabel = "KEY", description = "Remove a variable. Repeatable.")
    private @Nullable List<String> envRemoved;

    @Option(names = "--constraint-add", paramLabel = "EXPRESSION", description = "Add a constraint. Repeatable.")
    private @Nullable List<String> constraints;

    @Option(names = "--constraint-rm", paramLabel = "EXPRESSION", description = "Remove a constraint. Repeatable.")
    private @Nullable List<String> constraintsRemoved;

    @Option(names = "--placement-pref-add", paramLabel = "spread=LABEL", description = "Add a preference. Repeatable.")
    private @Nullable List<String> preferences;

    @Option(names = "--placement-pref-rm", paramLabel = "spread=LABEL", description = "Remove a preference. Repeatable.")
    private @Nullable List<String> preferencesRemoved;

    @Option(names = "--bind-add", paramLabel = "SRC:DST[:ro]", description = "Add or change a mount. Repeatable.")
    private @Nullable List<String> binds;

    @Option(names = "--volume-add", paramLabel = "[NAME:]DST[:ro]", description = "Add or change a mount. Repeatable.")
    private @Nullable List<String> volumes;

    @Option(names = "--tmpfs-add", paramLabel = "DST[:OPTIONS]", description = "Add or change a mount. Repeatable.")
    private @Nullable List<String> tmpfs;

    @Option(names = "--mount-add", paramLabel = "type=TYPE,src=SRC,dst=DST", description = "Add or change a mount. Repeatable.")
    private @Nullable List<String> anyMounts;

    @Option(names = "--mount-rm", paramLabel = "DST", description = "Remove a mount of any kind. Repeatable.")
    private @Nullable List<String> mountsRemoved;

    @Option(names = "--ulimit-add", paramLabel = "NAME=SOFT[:HARD]", description = "Add or change a limit. Repeatable.")
    private @Nullable List<String> ulimits;

    @Option(names = "--ulimit-rm", paramLabel = "NAME", description = "Remove a limit. Repeatable.")
    private @Nullable List<String> ulimitsRemoved;

    @Option(names = {"--generic-resources-add",
        "--generic-resource-add"}, paramLabel = "KIND=N,...", description = "Add or change generic resources. Repeatable.")
    private @Nullable List<String> generic;

    @Option(names = {"--generic-resources-rm",
        "--generic-resource-rm"}, paramLabel = "KIND", description = "Remove a generic resource. Repeatable.")
    private @Nullable List<String> genericRemoved;

    @Mixin
    private final FileEntryFlags files = new FileEntryFlags();

    @Mixin
    private final EndpointEntryFlags endpoint = new EndpointEntryFlags();

    @Mixin
    private final DnsEntryFlags dns = new DnsEntryFlags();

    @Mixin
    private final KernelEntryFlags kernel = new KernelEntryFlags();

    public void mergeInto(ServiceSpec.Builder spec, NodeConnection session) {
        try {
            mergeContainer(spec, session.surroundings().environment());
            mergePlacement(spec);
            files.mergeInto(spec, session.client());
            endpoint.mergeInto(spec, session.client());
            dns.mergeInto(spec);
            kernel.mergeInto(spec);
        } catch (IllegalArgumentException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
    }

    private void mergePlacement(ServiceSpec.Builder spec) {
        if (constraints != null || constraintsRemoved != null) {
            Placement.Builder placement = spec.getTaskBuilder().getPlacementBuilder();
            List<String> changed = changed("constraint", EntryFlags::withoutBlanks,
                    placement.getConstraintsList(), given(constraints),
                    given(constraintsRemoved).stream().map(EntryFlags::withoutBlanks).toList());
            placement.clearConstraints().addAllConstraints(changed);
        }
        if (preferences != null || preferencesRemoved != null) {
            Placement.Builder placement = spec.getTaskBuilder().getPlacementBuilder();
            List<PlacementPreference> changed = changed("placement preference", PlacementFlags::text,
                    placement.getPreferencesList(),
                    given(preferences).stream().map(PlacementFlags::preference).toList(), preferencesRemoved);
            placement.clearPreferences().addAllPreferences(changed);
        }
        if (generic != null || genericRemoved != null) {
            Resources.Builder reservations = spec.getTaskBuilder().getResourcesBuilder().getReservationsBuilder();
            List<GenericResource> changed = changed("generic resource", EntryFlags::kind,
                    reservations.getGenericList(),
                    EntryText.genericResources(given(generic)), genericRemoved);
            reservations.clearGeneric().addAllGeneric(changed);
        }
    }

    /** @param own the user's environment, which supplies the variables that are given without a value */
    private void mergeContainer(ServiceSpec.Builder spec, Map<String, String> own) {
        if (env != null || envRemoved != null) {
            ContainerSpec.Builder container = spec.getTaskBuilder().getContainerBuilder();
            List<String> changed =
                    variables(container.getEnvList(), EntryText.environment(given(env), own), envRemoved);
            container.clearEnv().addAllEnv(changed);
        }
        List<Mount> mounts = MountFlags.parse(binds, volumes, tmpfs, anyMounts);
        if (!mounts.isEmpty() || mountsRemoved != null) {
            ContainerSpec.Builder container = spec.getTaskBuilder().getContainerBuilder();
            List<Mount> changed =
                    changed("mount at", Mount::getTarget, container.getMountsList(), mounts, mountsRemoved);
            container.clearMounts().addAllMounts(changed);
        }
        if (ulimits != null || ulimitsRemoved != null) {
            ContainerSpec.Builder container = spec.getTaskBuilder().getContainerBuilder();
            List<Ulimit> changed = changed("ulimit", Ulimit::getName, container.getUlimitsList(),
                    given(ulimits).stream().map(EntryText::ulimit).toList(), ulimitsRemoved);
            container.clearUlimits().addAllUlimits(changed);
        }
    }

    /** Adds or replaces entries by their key, then removes the entries whose keys are in {@code removed}. */
    static <T> List<T> changed(
            String what, Function<T, String> key, List<T> before, List<T> added, @Nullable List<String> removed) {
        List<T> entries = new ArrayList<>(before);
        Map<String, Integer> places = new HashMap<>();
        for (int i = 0; i < before.size(); i++) {
            places.putIfAbsent(key.apply(before.get(i)), i);
        }
        for (T entry : added) {
            Integer at = places.putIfAbsent(key.apply(entry), entries.size());
            if (at == null) {
                entries.add(entry);
            } else {
                entries.set(at, entry);
            }
        }
        for (String word : given(removed)) {
            if (!entries.removeIf(entry -> key.apply(entry).equals(word))) {
                throw Failure.refused("there is no " + what + " " + word + " to remove");
            }
        }
        return entries;
    }

    /** {@link #changed} for environment variables, keyed by name. */
    static List<String> variables(List<String> before, List<String> added, @Nullable List<String> removed) {
        return changed("environment variable", variable -> variable.split("=", 2)[0], before, added, removed);
    }

    /** {@link #changed} for words that are their own keys. */
    static List<String> words(
            String what, List<String> before, @Nullable List<String> added, @Nullable List<String> removed) {
        return changed(what, Function.identity(), before, given(added), removed);
    }

    static List<String> given(@Nullable List<String> words) {
        return words == null ? List.of() : words;
    }

    /** The key of a constraint: blanks around the operator do not matter. */
    private static String withoutBlanks(String constraint) {
        return constraint.replace(" ", "");
    }

    private static String kind(GenericResource resource) {
        return resource.hasNamedResourceSpec()
                ? resource.getNamedResourceSpec().getKind()
                : resource.getDiscreteResourceSpec().getKind();
    }
}
