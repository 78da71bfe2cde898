package io.osmia.dispatcher.internal.networks;

import io.osmia.availability.TaskConditions;
import io.osmia.settings.KeptPorts;
import io.osmia.settings.OutdatedTasks;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.PortAddresses.Binding;
import io.osmia.settings.RouteLabels;
import io.osmia.store.View;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.osmia.NetworkEndpoint;
import io.osmia.wire.osmia.OwnTraffic;
import io.osmia.wire.osmia.PublishedPort;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ways to an outdated task that differ from those to its service (rule 5.18). */
final class OutdatedTraffic {

    private OutdatedTraffic() {}

    /** Whether a change of a service can change the facts of its tasks. */
    static boolean mayDiffer(Service former, Service service) {
        return !former.getEndpoint().equals(service.getEndpoint())
                || !relevant(former.getSpec()).equals(relevant(service.getSpec()))
                || !relevant(former.getPreviousSpec()).equals(relevant(service.getPreviousSpec()));
    }

    private static List<?> relevant(ServiceSpec spec) {
        return List.of(spec.getAnnotations(), spec.getTask(), spec.getEndpoint());
    }

    /** The fields of a task's endpoint in a network that depend on its service. */
    static NetworkEndpoint of(View view, Service service, Task task, String network) {
        NetworkEndpoint.Builder endpoint = NetworkEndpoint.newBuilder();
        if (!OutdatedTasks.is(service, task)) {
            return endpoint.build();
        }
        if (NetworkFacts.isIngress(view, network)) {
            ports(service, task).ifPresent(endpoint::setOwnTraffic);
        } else if (TaskConditions.of(view, task).getsTraffic()) {
            endpoint.addAllAliases(names(service, task, network));
        }
        return endpoint.build();
    }

    /** The names that the service does not have in the network. They lead to the task itself, as the virtual address has new tasks too. */
    private static List<String> names(Service service, Task task, String network) {
        Set<String> names = new TreeSet<>(Set.of(service.getSpec().getAnnotations().getName()));
        task.getNetworksList().stream().filter(attachment -> attachment.getNetwork().getId().equals(network))
                .forEach(attachment -> names.addAll(attachment.getAliasesList()));
        if (NetworkFacts.networks(service).contains(network)) {
            names.removeAll(NetworkFacts.names(service, network));
        }
        return names.stream().flatMap(name -> Stream.of(name, "tasks." + name)).toList();
    }

    /** Empty if the task has the ports and routes of its service. */
    private static Optional<OwnTraffic> ports(Service service, Task task) {
        Set<PublishedPort> ports = published(OutdatedTasks.ports(service, task).stream());
        List<HttpRoute> routes = RouteLabels.of(service.getSpec());
        Map<Integer, Integer> routed = routedPorts(RouteLabels.of(OutdatedTasks.spec(service, task)), routes);
        if (ports.equals(published(PortAddresses.allocated(service).stream().map(Binding::port)))
                && routed.equals(routedPorts(routes, routes))) {
            return Optional.empty();
        }
        return Optional.of(OwnTraffic.newBuilder().addAllPorts(ports).putAllRoutedPorts(routed).build());
    }

    private static Set<PublishedPort> published(Stream<PortConfig> ports) {
        return KeptPorts.ingress(ports.toList()).stream().map(port -> NetworkFacts.published(port).build())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * The port of the task by the port to which proxies connect. Nodes see only that port and not the route, so a port that would need
     * two targets gets none.
     */
    private static Map<Integer, Integer> routedPorts(List<HttpRoute> own, List<HttpRoute> current) {
        Map<String, Integer> currentPorts = new HashMap<>();
        current.forEach(route -> currentPorts.put(route.address(), route.port()));
        Map<Integer, Set<Integer>> targets = new TreeMap<>();
        own.forEach(route -> targets.computeIfAbsent(currentPorts.getOrDefault(route.address(), route.port()),
                _ -> new TreeSet<>()).add(route.port()));
        // Proxies use the former port until they have loaded the change.
        own.forEach(route -> targets.putIfAbsent(route.port(), Set.of(route.port())));
        Map<Integer, Integer> routed = new TreeMap<>();
        targets.forEach((port, ofTask) -> {
            if (ofTask.size() == 1) {
                routed.put(port, ofTask.iterator().next());
            }
        });
        return routed;
    }
}
