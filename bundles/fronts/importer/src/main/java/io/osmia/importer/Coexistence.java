package io.osmia.importer;

import io.osmia.importer.Finding.Outcome;
import io.osmia.model.PredefinedNetworks;
import io.osmia.wire.VxlanIds;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.StoreSnapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns of what collides or is cut apart while the swarm runs beside the cluster.
 *
 * @param moved the part of the swarm that is imported
 */
record Coexistence(StoreSnapshot swarm, StoreSnapshot moved, StoreSnapshot cluster) {

    private static final int FIRST_DYNAMIC_PORT = 30_000;
    private static final int LAST_DYNAMIC_PORT = 32_767;

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>(splitNetworks());
        if (!Collections.disjoint(machines(swarm), machines(cluster))) {
            findings.addAll(numbers());
            findings.addAll(ports());
            findings.addAll(volumes());
        }
        return findings;
    }

    /** The host names and addresses of the nodes. */
    private static Set<String> machines(StoreSnapshot store) {
        return store.getNodesList().stream()
                .flatMap(node -> Stream.of(node.getDescription().getHostname().toLowerCase(Locale.ROOT),
                        node.getStatus().getAddr()))
                .filter(name -> !name.isEmpty() && !name.startsWith("127."))
                .collect(Collectors.toSet());
    }

    private List<Finding> splitNetworks() {
        Set<String> arrived = Stream.concat(moved.getServicesList().stream(), cluster.getServicesList().stream())
                .map(Coexistence::name).collect(Collectors.toSet());
        Set<String> used = new HashSet<>();
        moved.getServicesList().forEach(service -> used.addAll(ImportedSpecs.references(service)));
        Map<String, Set<String>> staying = new HashMap<>();
        swarm.getServicesList().stream().filter(service -> !arrived.contains(name(service)))
                .forEach(service -> ImportedSpecs.references(service).stream().filter(used::contains)
                        .forEach(id -> staying.computeIfAbsent(id, _ -> new TreeSet<>()).add(name(service))));
        return moved.getNetworksList().stream()
                .filter(network -> staying.containsKey(network.getId())
                        && !network.getSpec().getAnnotations().containsLabels(PredefinedNetworks.LABEL))
                .map(network -> warning("network", network.getSpec().getAnnotations().getName(),
                        "cannot reach the swarm's "
                                + String.join(", ", staying.getOrDefault(network.getId(), Set.of()))
                                + "; move them together, or use published ports"))
                .toList();
    }

    private List<Finding> numbers() {
        Set<String> taken = swarm.getNetworksList().stream().flatMap(Coexistence::vxlanIds).collect(Collectors.toSet());
        return cluster.getNetworksList().stream()
                .filter(network -> !ImportDiff.isEncrypted(network.getSpec())
                        && vxlanIds(network).anyMatch(taken::contains))
                .map(network -> warning("network", network.getSpec().getAnnotations().getName(),
                        "uses the same VXLAN ID as a network of the swarm; remove it from this cluster and create"
                                + " it again"))
                .toList();
    }

    private static Stream<String> vxlanIds(Network network) {
        return Stream.of(network.getDriverState().getOptionsOrDefault(VxlanIds.OPTION, "").split(","))
                .filter(number -> !number.isEmpty());
    }

    private List<Finding> ports() {
        // For a service of both sides, an earlier import has named the ports of its spec.
        Map<String, Set<String>> publishers = new HashMap<>();
        cluster.getServicesList().forEach(service -> service.getEndpoint().getPortsList()
                .forEach(port -> publishers.computeIfAbsent(text(port), _ -> new HashSet<>()).add(name(service))));
        Set<String> wanted = moved.getServicesList().stream()
                .flatMap(service -> service.getSpec().getEndpoint().getPortsList().stream())
                .map(Coexistence::text).collect(Collectors.toSet());
        boolean chooses =
                moved.getServicesList().stream().map(Service::getSpec).anyMatch(ImportedSpecs::hasDynamicPort);
        List<Finding> findings = new ArrayList<>();
        for (Service service : swarm.getServicesList()) {
            for (PortConfig port : service.getEndpoint().getPortsList()) {
                int number = port.getPublishedPort();
                String held = "is held by the swarm while " + name(service) + " runs there";
                if (number != 0 && (wanted.contains(text(port))
                        || !Set.of(name(service)).containsAll(publishers.getOrDefault(text(port), Set.of())))) {
                    findings.add(warning("port", text(port), ImportedSpecs.isTakenAtOnce(port)
                            ? "is taken away from the swarm's " + name(service) + " as soon as the cluster publishes it"
                            : held));
                } else if (chooses && number >= FIRST_DYNAMIC_PORT && number <= LAST_DYNAMIC_PORT) {
                    findings.add(warning("port", text(port), "may be assigned as a dynamic port, but " + held));
                }
            }
        }
        return findings;
    }

    private static String text(PortConfig port) {
        return port.getPublishedPort() + "/" + port.getProtocol().name().toLowerCase(Locale.ROOT);
    }

    private List<Finding> volumes() {
        return moved.getServicesList().stream()
                .flatMap(service -> service.getSpec().getTask().getContainer().getMountsList().stream()
                        .filter(mount -> mount.getType() == Mount.Type.VOLUME && !mount.getReadonly()
                                && !mount.getSource().isEmpty())
                        .map(mount -> warning("volume", mount.getSource(),
                                "is shared with the swarm; stop " + name(service)
                                        + " in the swarm before it starts here")))
                .toList();
    }

    private static String name(Service service) {
        return service.getSpec().getAnnotations().getName();
    }

    private static Finding warning(String kind, String name, String detail) {
        return new Finding(kind, name, Outcome.WARNING, detail);
    }

    /** Omits the objects, because they hold secrets. */
    @Override
    public String toString() {
        return "Coexistence";
    }
}
