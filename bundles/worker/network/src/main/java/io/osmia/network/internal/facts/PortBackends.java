package io.osmia.network.internal.facts;

import io.osmia.wire.osmia.NetworkEndpoint;
import io.osmia.wire.osmia.NetworkRole;
import io.osmia.wire.osmia.NetworkService;
import io.osmia.wire.osmia.PublishedPort;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tasks to which each port of a service leads, while some of them are outdated and have ports of their own (rule 5.18). The
 * results have the target port by the address of the task.
 */
final class PortBackends {

    private final KnownNetwork network;
    private final NetworkService service;
    private final List<NetworkEndpoint> tasks;
    /** By the id of a task with its own traffic: its targets, by the key of the published port. */
    private final Map<String, Map<String, Integer>> ownTargets = new HashMap<>();

    private PortBackends(KnownNetwork network, NetworkService service, List<NetworkEndpoint> tasks) {
        this.network = network;
        this.service = service;
        this.tasks = tasks;
        for (NetworkEndpoint task : tasks) {
            if (task.hasOwnTraffic()) {
                Map<String, Integer> targets = new HashMap<>();
                PortPublication.valid(task.getOwnTraffic().getPortsList().stream())
                        .forEach(port -> targets.put(port.key(), port.target()));
                ownTargets.put(task.getTaskId(), targets);
            }
        }
    }

    /** By service id. Services whose ports all lead to the same tasks and targets are left out. */
    static Map<String, PortBackends> of(KnownNetwork network) {
        Map<String, List<NetworkEndpoint>> byService =
                network.endpoints().stream().collect(Collectors.groupingBy(NetworkEndpoint::getServiceId));
        Map<String, PortBackends> all = new TreeMap<>();
        for (NetworkService service : network.services()) {
            List<NetworkEndpoint> tasks = byService.getOrDefault(service.getServiceId(), List.of());
            if (tasks.stream().anyMatch(NetworkEndpoint::hasOwnTraffic) || hasKeptPort(service)) {
                all.put(service.getServiceId(), new PortBackends(network, service, tasks));
            }
        }
        return all;
    }

    private static boolean hasKeptPort(NetworkService service) {
        return Stream.concat(Stream.of(service.getPortsList(), service.getBoundPortsList()),
                service.getRolesList().stream().map(NetworkRole::getPortsList))
                .flatMap(List::stream).anyMatch(PublishedPort::getKept);
    }

    /** @param key the service's id, or the {@link KnownNetwork#roleKey} of the port's role */
    Map<String, Integer> published(String key, PortPublication.Port port, boolean kept) {
        return backends(key, task -> {
            if (ownTargets.get(task.getTaskId()) instanceof Map<String, Integer> targets) {
                return targets.getOrDefault(port.key(), 0);
            }
            return kept ? 0 : port.target();
        });
    }

    /** By the port of the virtual address to which proxies connect. */
    Map<Integer, Map<String, Integer>> routed() {
        Set<Integer> ports = new TreeSet<>(service.getRoutedPortsList());
        tasks.forEach(task -> ports.addAll(task.getOwnTraffic().getRoutedPortsMap().keySet()));
        Map<Integer, Map<String, Integer>> routed = new TreeMap<>();
        for (int port : ports) {
            int usual = service.getRoutedPortsList().contains(port) ? port : 0;
            routed.put(port, backends(service.getServiceId(),
                    task -> task.hasOwnTraffic() ? task.getOwnTraffic().getRoutedPortsOrDefault(port, 0) : usual));
        }
        return routed;
    }

    /** @param target gives 0 for a task that does not have the port */
    private Map<String, Integer> backends(String key, ToIntFunction<NetworkEndpoint> target) {
        List<NetworkEndpoint> withPort = tasks.stream().filter(task -> target.applyAsInt(task) != 0).toList();
        Map<String, Integer> targets = new HashMap<>();
        withPort.forEach(task -> targets.put(task.getAddress(), target.applyAsInt(task)));
        Map<String, Integer> backends = new LinkedHashMap<>();
        network.backends(withPort).getOrDefault(key, List.of())
                .forEach(address -> backends.put(address, targets.getOrDefault(address, 0)));
        return backends;
    }
}
