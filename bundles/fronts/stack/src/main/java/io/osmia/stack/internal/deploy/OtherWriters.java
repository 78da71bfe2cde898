package io.osmia.stack.internal.deploy;

import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumeWriters;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Names the services outside a deployment that write its volumes and bind mounts (rule 4.9.8).
 *
 * @param stored the present services of the stack, by name
 */
record OtherWriters(Map<String, Service> stored, boolean prune, Findings findings) {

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
            findings.warn("service " + name + ", which the files do not have, also writes " + NamedVolumes.text(shared)
                    + (compose ? ", so " + spec.getAnnotations().getName() + " does not start beside it"
                            : ", which destroys a database")
                    + "; remove it with 'osmia service rm " + name + "'; " + VolumeWriters.REMEDY);
            if (compose && stored.containsKey(name)) {
                former.add(name);
            }
        }
        if (!former.isEmpty()) {
            ServiceSettings.FORMER_WRITERS.set(spec, String.join(",", former));
        }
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
