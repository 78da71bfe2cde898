package io.osmia.stack.internal.deploy;

import io.osmia.client.OsmiaClient;
import io.osmia.settings.DataSharing;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ProjectFolders;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumeWriters;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.ListConfigsRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Names the services outside a deployment that write its volumes and bind mounts (rule 4.9.8). */
final class OtherWriters {

    /** @param names the data that both services write */
    private record Overlap(ServiceSpec wanted, ServiceSpec other, List<String> names) {}

    private final Map<String, Service> stored;
    private final boolean prune;
    private final Findings findings;
    private final List<Overlap> overlaps = new ArrayList<>();

    /** @param stored the present services of the stack, by name */
    OtherWriters(Map<String, Service> stored, boolean prune, Findings findings) {
        this.stored = Map.copyOf(stored);
        this.prune = prune;
        this.findings = findings;
    }

    /** @param all asked only if the deployment adds a writer */
    void note(List<ServiceSpec.Builder> wanted, Supplier<List<Service>> all) {
        List<ServiceSpec.Builder> writers =
                wanted.stream().filter(spec -> !newlyWritten(spec.build()).isEmpty()).toList();
        if (writers.isEmpty()) {
            return;
        }
        Set<String> known = new HashSet<>(prune ? stored.keySet() : Set.of());
        wanted.forEach(spec -> known.add(spec.getAnnotations().getName()));
        List<ServiceSpec> others = all.get().stream().map(Service::getSpec)
                .filter(spec -> !known.contains(spec.getAnnotations().getName())).toList();
        writers.forEach(spec -> noteOthers(spec, others));
    }

    /** The scheduler recognizes another stack by itself, but cannot know which services have left the file. */
    private void noteOthers(ServiceSpec.Builder spec, List<ServiceSpec> others) {
        boolean compose = ServiceSettings.COMPOSE.isSet(spec.build());
        List<String> names = newlyWritten(spec.build());
        SortedSet<String> former = new TreeSet<>();
        for (ServiceSpec other : others) {
            String name = other.getAnnotations().getName();
            List<String> shared = written(other).stream().filter(names::contains).toList();
            if (shared.isEmpty()) {
                continue;
            }
            overlaps.add(new Overlap(spec.build(), other, shared));
            if (compose && stored.containsKey(name)) {
                former.add(name);
            }
        }
        if (!former.isEmpty()) {
            ServiceSettings.FORMER_WRITERS.set(spec, String.join(",", former));
        }
    }

    /** Called after {@link #note}, with all changes: their configs tell which folders are the project's own. */
    void warn(OsmiaClient client, List<StackChange> changes) {
        if (overlaps.isEmpty()) {
            return;
        }
        List<ConfigSpec> configs = new ArrayList<>();
        client.control().listConfigs(ListConfigsRequest.newBuilder()
                .setFilters(ListConfigsRequest.Filters.newBuilder().putLabels(ProjectFolders.PATH_LABEL, "")).build())
                .getConfigsList().forEach(config -> configs.add(config.getSpec()));
        for (StackChange change : changes) {
            if (change.request().hasCreateConfig()) {
                configs.add(change.request().getCreateConfig().getSpec());
            } else if (change.request().hasUpdateConfig()) {
                configs.add(change.request().getUpdateConfig().getSpec());
            }
        }
        overlaps.forEach(overlap -> findings.warn(warning(overlap, configs)));
    }

    private String warning(Overlap overlap, List<ConfigSpec> configs) {
        String other = overlap.other().getAnnotations().getName();
        String start = "service " + other + ", which the files do not have, also writes ";
        DataSharing ours = sharing(overlap.wanted(), configs);
        DataSharing theirs = sharing(overlap.other(), configs);
        List<String> contested = stored.containsKey(other) ? overlap.names()
                : overlap.names().stream().filter(name -> !ours.allows(theirs, name)).toList();
        if (contested.isEmpty()) {
            return start + NamedVolumes.text(overlap.names()) + "; " + VolumeWriters.CAUTION;
        }
        String result = ServiceSettings.COMPOSE.isSet(overlap.wanted())
                ? ", so " + overlap.wanted().getAnnotations().getName() + " does not start next to it"
                : ", which can corrupt a database";
        // A service outside the stack may be the original of which these files are a copy.
        String advice = stored.containsKey(other) ? "; remove it"
                : "; for separate data, use another volume name or path; to take its data over, remove it";
        return start + NamedVolumes.text(contested) + result + advice + " with 'osmia service rm " + other + "'; "
                + VolumeWriters.REMEDY;
    }

    private static DataSharing sharing(ServiceSpec spec, List<ConfigSpec> configs) {
        return DataSharing.of(spec, spec.getTask().getContainer().getMountsList(), configs);
    }

    /** Sharing that is deployed already goes on, unless the service still waits. */
    private List<String> newlyWritten(ServiceSpec spec) {
        ServiceSpec present =
                stored.getOrDefault(spec.getAnnotations().getName(), Service.getDefaultInstance()).getSpec();
        List<String> before = ServiceSettings.FORMER_WRITERS.isSet(present) ? List.of() : written(present);
        return VolumeWriters.of(spec, List::of).names().stream()
                .filter(name -> !before.contains(name) && !name.contains(".Service.")).toList();
    }

    private static List<String> written(ServiceSpec spec) {
        return VolumeWriters.written(spec.getTask().getContainer(), true);
    }
}
