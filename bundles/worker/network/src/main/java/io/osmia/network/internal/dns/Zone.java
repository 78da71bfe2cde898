package io.osmia.network.internal.dns;

import io.osmia.model.Subnet;
import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.wire.osmia.NetworkEndpoint;
import io.osmia.wire.osmia.NetworkRole;
import io.osmia.wire.osmia.NetworkService;
import io.osmia.wire.osmia.NetworkSlot;
import io.osmia.wire.osmia.OverlayNetwork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The names in one network, in lower case. Immutable.
 *
 * @param suffix a dot and the name of the network, which every name may have at its end
 * @param addresses by name
 * @param names by address, for reverse look-ups
 * @param ownNames by the id of a starting task, the names that stand for its own address
 */
record Zone(String suffix, Subnet subnet, Map<String, List<String>> addresses, Map<String, String> names,
        Map<String, List<String>> ownNames) {

    private static final String TASKS = "tasks.";

    /** Builds the zone of a network. The name of a service hides an equal host name. */
    static Zone of(KnownNetwork network) {
        OverlayNetwork info = network.info().orElseThrow();
        String suffix = "." + lower(info.getName());
        Map<String, List<String>> addresses = hostnames(network);
        Map<String, String> names = new HashMap<>();
        Map<String, List<String>> starting = new HashMap<>();
        for (NetworkEndpoint task : network.endpoints()) {
            String name = task.getName().isEmpty() ? task.getTaskId() : lower(task.getName());
            addresses.put(task.getTaskId(), List.of(task.getAddress()));
            addresses.putIfAbsent(name, List.of(task.getAddress()));
            boolean byHostname =
                    network.serviceOf(task.getTaskId()).getReverseHostnames() && !task.getHostname().isEmpty();
            names.put(task.getAddress(), byHostname ? task.getHostname() : name + suffix);
            if (!task.getLeaving()) {
                add(starting, task.getServiceId(), List.of(task.getAddress()));
            }
        }
        Map<String, List<String>> backends = network.backends();
        Map<String, List<String>> services = new HashMap<>();
        for (NetworkService service : network.services()) {
            List<String> serving = backends.getOrDefault(service.getServiceId(), List.of());
            List<String> listed = service.getListStarting()
                    ? starting.getOrDefault(service.getServiceId(), List.of())
                    : serving;
            String virtual = service.getVirtualAddress();
            for (String name : service.getNamesList()) {
                add(services, name, virtual.isEmpty() ? serving : List.of(virtual));
                add(services, TASKS + name, listed);
                names.putIfAbsent(virtual, lower(name) + suffix);
            }
        }
        roleNames(network).forEach(addresses::putIfAbsent);
        slotNames(network).forEach(addresses::putIfAbsent);
        addresses.putAll(services);
        return new Zone(suffix, Subnet.parse(info.getSubnet()).orElseThrow(), addresses, names,
                ownNames(network));
    }

    /** The name of a slot without a task must not be asked outside, where a silent server would block the slot's peers. */
    private static Map<String, List<String>> slotNames(KnownNetwork network) {
        Map<String, List<String>> addresses = new HashMap<>();
        for (NetworkService service : network.services()) {
            for (NetworkSlot slot : service.getSlotsList()) {
                add(addresses, slot.getHostname(),
                        slot.getAddress().isEmpty() ? List.of() : List.of(slot.getAddress()));
            }
        }
        return addresses;
    }

    /** Other stacks find a role only by the service's full name. A role and an alias together could hide any public name from them. */
    private static Map<String, List<String>> roleNames(KnownNetwork network) {
        Map<String, List<String>> addresses = new HashMap<>();
        for (NetworkService service : network.services()) {
            for (NetworkRole role : service.getRolesList()) {
                boolean shared =
                        network.endpoints().stream().anyMatch(task -> !task.getStack().equals(service.getStack()));
                service.getNamesList().stream().filter(name -> !shared || name.startsWith(service.getStack() + "_"))
                        .forEach(
                                name -> add(addresses, role.getName() + "." + name, List.of(role.getVirtualAddress())));
            }
        }
        return addresses;
    }

    /** A health check that calls its own service could otherwise never pass. */
    private static Map<String, List<String>> ownNames(KnownNetwork network) {
        Map<String, List<String>> byService = new HashMap<>();
        for (NetworkService service : network.services()) {
            if (service.getStartingFindsItself()) {
                byService.put(service.getServiceId(), service.getNamesList());
            }
        }
        return network.endpoints().stream()
                .filter(task -> !task.getServing() && !task.getLeaving() && byService.containsKey(task.getServiceId()))
                .collect(Collectors.toMap(NetworkEndpoint::getTaskId, task -> byService.get(task.getServiceId())));
    }

    /**
     * The addresses of each host name, and of each name of a container. While a task is replaced, two tasks have the same host name; the serving task
     * wins over the starting one.
     */
    private static Map<String, List<String>> hostnames(KnownNetwork network) {
        Map<String, List<String>> serving = new HashMap<>();
        Map<String, List<String>> all = new HashMap<>();
        for (NetworkEndpoint task : network.endpoints()) {
            if (!task.getHostname().isEmpty() && !task.getLeaving()) {
                add(task.getServing() ? serving : all, task.getHostname(), List.of(task.getAddress()));
            }
            if (!task.getLeaving()) {
                task.getAliasesList().forEach(alias -> add(serving, alias, List.of(task.getAddress())));
            }
        }
        all.putAll(serving);
        return all;
    }

    private static void add(Map<String, List<String>> map, String name, List<String> addresses) {
        map.computeIfAbsent(lower(name), any -> new ArrayList<>()).addAll(addresses);
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** The addresses of a name. Absent for an unknown name; an empty list for a name without any task. */
    Optional<List<String>> find(String name, String askingTask) {
        boolean own = ownNames.getOrDefault(askingTask, List.of()).stream().anyMatch(name::equalsIgnoreCase);
        String key = own ? askingTask : lower(name);
        return Optional.ofNullable(addresses.get(key))
                .or(() -> Optional.of(key)
                        .filter(qualified -> qualified.endsWith(suffix))
                        .map(qualified -> addresses.get(qualified.substring(0, qualified.length() - suffix.length()))));
    }

    boolean contains(String address) {
        return Subnet.address(address).stream().anyMatch(subnet::contains);
    }

    /** The answer to a reverse look-up. */
    Optional<String> name(String address) {
        return Optional.ofNullable(names.get(address));
    }
}
