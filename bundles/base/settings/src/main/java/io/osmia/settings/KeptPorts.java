package io.osmia.settings;

import io.osmia.model.PortNumber;
import io.osmia.wire.KeptPortMarks;
import io.osmia.wire.osmia.KeptPort;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** The published ports in the endpoint of a service that its spec no longer has (rule 5.18). */
public final class KeptPorts {

    private KeptPorts() {}

    /**
     * These ports with their marks. One that the allocator has not marked yet is left out unless the previous spec has it, since its
     * addresses are unknown.
     */
    public static List<PortConfig> of(Service service) {
        Set<PortNumber> wanted = PortAddresses.allocated(service).stream().map(binding -> PortNumber.of(binding.port()))
                .collect(Collectors.toSet());
        Map<PortNumber, PortConfig> marked = marked(service.getEndpoint().getPortsList(), service.getPreviousSpec());
        return service.getEndpoint().getPortsList().stream().map(PortNumber::of)
                .filter(number -> !wanted.contains(number) && marked.containsKey(number)).map(marked::get).toList();
    }

    /** By number, the allocated ports in mode ingress that have a mark already, or get one from the labels of a spec that has them. */
    public static Map<PortNumber, PortConfig> marked(List<PortConfig> allocated, ServiceSpec spec) {
        PortAddresses addresses = PortAddresses.in(spec.getAnnotations());
        Map<Integer, String> roles = ServiceSettings.PORT_ROLES.of(spec).byPort();
        Map<PortNumber, PortConfig> marked = new HashMap<>();
        allocated.stream().filter(KeptPortMarks::isMarked).forEach(port -> marked.put(PortNumber.of(port), port));
        match(spec.getEndpoint().getPortsList(), allocated, (written, port) -> {
            KeptPort.Builder mark = KeptPort.newBuilder().setRole(roles.getOrDefault(port.getPublishedPort(), ""));
            addresses.of(written).forEach(subnet -> mark.addAddresses(subnet.toString()));
            marked.putIfAbsent(PortNumber.of(port), KeptPortMarks.marked(port, mark.build()));
        });
        return marked;
    }

    /**
     * The ports in mode ingress of a spec, with the numbers that the service has for them. A port that the service has given up is left
     * out.
     */
    public static List<PortConfig> numbered(List<PortConfig> written, List<PortConfig> allocated) {
        List<PortConfig> numbered = new ArrayList<>();
        match(written, allocated,
                (port, match) -> numbered.add(port.toBuilder().setPublishedPort(match.getPublishedPort()).build()));
        return numbered;
    }

    /** Passes each written port with the allocated one that has its number, or its target if it leaves the number open. */
    private static void match(List<PortConfig> written, List<PortConfig> allocated,
            BiConsumer<PortConfig, PortConfig> matched) {
        Map<PortNumber, PortConfig> unmatched = new LinkedHashMap<>();
        ingress(allocated).forEach(port -> unmatched.put(PortNumber.of(port), port));
        List<PortConfig> open = new ArrayList<>();
        for (PortConfig port : ingress(written)) {
            if (port.getPublishedPort() == 0) {
                open.add(port);
            } else if (unmatched.remove(PortNumber.of(port)) instanceof PortConfig match) {
                matched.accept(port, match);
            }
        }
        Map<PortConfig, Queue<PortConfig>> byRequest = new HashMap<>();
        // The service's spec may have chosen a number for the same target, so kept ports come first.
        unmatched.values().stream().sorted(Comparator.comparing(port -> !KeptPortMarks.isMarked(port)))
                .forEach(port -> byRequest.computeIfAbsent(request(port), _ -> new ArrayDeque<>()).add(port));
        for (PortConfig port : open) {
            if (byRequest.getOrDefault(port, new ArrayDeque<>()).poll() instanceof PortConfig match) {
                matched.accept(port, match);
            }
        }
    }

    private static PortConfig request(PortConfig allocated) {
        return KeptPortMarks.unmarked(allocated).toBuilder().clearPublishedPort().build();
    }

    public static List<PortConfig> ingress(List<PortConfig> ports) {
        return ports.stream().filter(port -> port.getPublishMode() == PublishMode.INGRESS).toList();
    }
}
