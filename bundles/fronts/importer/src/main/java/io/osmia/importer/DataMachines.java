package io.osmia.importer;

import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumeWriters;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The machines on which the services of a swarm have their data.
 *
 * @param joined the nodes of the cluster by their host names
 */
record DataMachines(Swarm swarm, Map<String, Node> joined) {

    /** Why the service would start without its data. */
    Optional<String> obstacle(Service service) {
        List<String> absent = hostNames(service).stream().filter(name -> !joined.containsKey(name)).toList();
        return absent.isEmpty() ? Optional.empty()
                : Optional.of("its data is on " + String.join(", ", absent)
                        + ", which has not joined; add that machine, or copy the data,"
                        + " import with --stopped, and scale the service up");
    }

    /** The spec with the node of its bind mounts. Nodes report their volumes, but no folders. */
    ServiceSpec located(Service service, ServiceSpec spec) {
        List<String> names = hostNames(service);
        if (names.size() != 1 || !(joined.get(names.getFirst()) instanceof Node node)
                || VolumeWriters.written(spec.getTask().getContainer(), true).stream()
                        .noneMatch(NamedVolumes::isFolder)) {
            return spec;
        }
        ServiceSpec.Builder located = spec.toBuilder();
        ServiceSettings.FIRST_NODE.set(located, node.getId());
        return located.build();
    }

    private List<String> hostNames(Service service) {
        if (service.getSpec().getReplicated().getReplicas() == 0
                || VolumeWriters.of(service.getSpec(), List::of).names().isEmpty()) {
            return List.of();
        }
        List<String> ids = swarm.lastNodes().getOrDefault(service.getId(), List.of());
        return swarm.objects().getNodesList().stream().filter(node -> ids.contains(node.getId()))
                .map(node -> node.getDescription().getHostname()).distinct().sorted().toList();
    }
}
