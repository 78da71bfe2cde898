package io.osmia.allocator.internal;

import io.osmia.model.PortNumber;
import io.osmia.settings.ProbeLabels;
import io.osmia.store.NetworkUse;
import io.osmia.wire.RoleAddresses;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/** The endpoint of a service: its ports and virtual addresses (rules 5.3 and 5.4). */
final class ServiceEndpoints {

    private ServiceEndpoints() {}

    /** Whether the service has the endpoint that its spec asks for. */
    static boolean allocated(Service service, AllocationIndex index) {
        if (!needed(service)) {
            return !service.hasEndpoint();
        }
        Endpoint endpoint = service.getEndpoint();
        Set<String> present = new HashSet<>();
        endpoint.getVirtualIpsList().forEach(vip -> present.add(vip.getNetworkId()));
        return service.hasEndpoint()
                && endpoint.getSpec().equals(service.getSpec().getEndpoint())
                && networks(service, index).filter(present::equals).isPresent()
                && endpoint.getVirtualIpsList().stream()
                        .allMatch(vip -> RoleAddresses.of(vip).keySet()
                                .equals(roles(service, vip.getNetworkId(), index)));
    }

    /** The roles that need an address in the network. The ingress network has no names. */
    private static Set<String> roles(Service service, String network, AllocationIndex index) {
        return index.ingress().equals(Optional.of(network)) ? Set.of()
                : ProbeLabels.roles(service.getSpec().getTask()).keySet();
    }

    private static boolean needed(Service service) {
        return service.getSpec().hasEndpoint() || NetworkUse.publishes(service.getSpec())
                || !NetworkUse.overlays(service.getSpec()).isEmpty();
    }

    /**
     * The networks in which the service needs a virtual address; empty while it needs the ingress network and there is
     * none.
     */
    private static Optional<Set<String>> networks(Service service, AllocationIndex index) {
        Set<String> networks = new HashSet<>();
        if (NetworkUse.publishes(service.getSpec())) {
            if (index.ingress().isEmpty()) {
                return Optional.empty();
            }
            networks.add(index.ingress().get());
        }
        if (service.getSpec().getEndpoint().getMode() == EndpointSpec.ResolutionMode.VIP) {
            NetworkUse.overlays(service.getSpec()).forEach(network -> networks.add(network.getTarget()));
        }
        return Optional.of(networks);
    }

    /**
     * The service with the endpoint of its spec; existing addresses and ports are kept. If a part cannot be allocated,
     * nothing is.
     */
    static Allocation<Service> give(Service service, AllocationIndex index) {
        Allocation<Service> outcome = whole(service, index);
        if (outcome instanceof Allocation.Waits<Service>) {
            index.restore(service);
        }
        return outcome;
    }

    private static Allocation<Service> whole(Service service, AllocationIndex index) {
        if (!needed(service)) {
            return new Allocation.Given<>(service.toBuilder().clearEndpoint().build());
        }
        Optional<Set<String>> networks = networks(service, index);
        if (networks.isEmpty()) {
            return new Allocation.Waits<>(
                    "it publishes ports, and the ingress network is missing or has no subnet yet");
        }
        for (NetworkAttachmentConfig network : NetworkUse.overlays(service.getSpec())) {
            if (!index.allocated(network.getTarget())) {
                return new Allocation.Waits<>(
                        "its network " + network.getTarget() + " is missing or has no subnet yet");
            }
        }
        Endpoint.Builder endpoint = Endpoint.newBuilder().setSpec(service.getSpec().getEndpoint());
        for (String network : networks.get().stream().sorted().toList()) {
            Optional<String> address = index.address(AllocationIndex.service(service.getId()), network, "");
            if (address.isEmpty()) {
                return new Allocation.Waits<>("network " + network + " has no address left for it");
            }
            Endpoint.VirtualIP.Builder vip =
                    endpoint.addVirtualIpsBuilder().setNetworkId(network).setAddr(address.get());
            for (String role : roles(service, network, index)) {
                Optional<String> ofRole = index.roleAddress(service.getId(), role, network);
                if (ofRole.isEmpty()) {
                    return new Allocation.Waits<>("network " + network + " has no address left for its role " + role);
                }
                RoleAddresses.add(vip, role, ofRole.get());
            }
        }
        return ports(service, index)
                .then(ports -> new Allocation.Given<>(
                        service.toBuilder().setEndpoint(endpoint.addAllPorts(ports)).build()));
    }

    /** Allocates the published ports. Those that the user chose are listed first (rules 5.4.2 to 5.4.4). */
    private static Allocation<List<PortConfig>> ports(Service service, AllocationIndex index) {
        List<PortConfig> chosen = new ArrayList<>();
        List<PortConfig> open = new ArrayList<>();
        for (PortConfig port : service.getSpec().getEndpoint().getPortsList()) {
            boolean free = port.getPublishMode() == PublishMode.INGRESS && port.getPublishedPort() == 0;
            (free ? open : chosen).add(port);
        }
        for (PortConfig port : chosen) {
            Optional<String> publisher = port.getPublishMode() == PublishMode.INGRESS
                    ? index.publisher(port).filter(other -> !other.equals(service.getId()))
                    : Optional.empty();
            if (publisher.isPresent()) {
                return new Allocation.Waits<>("its port " + port.getPublishedPort() + " is taken by service "
                        + publisher.get());
            }
        }
        keepFormer(service, chosen, open);
        index.publish(service.getId(), chosen);
        for (PortConfig port : open) {
            int number = index.freePort(service.getId(), port.getProtocol());
            if (number == 0) {
                return new Allocation.Waits<>("no port is free for it; publish a port of your choice");
            }
            chosen.add(port.toBuilder().setPublishedPort(number).build());
        }
        return new Allocation.Given<>(chosen);
    }

    /**
     * Keeps the numbers that the service was assigned before: moves these ports from {@code open} to {@code chosen}.
     */
    private static void keepFormer(Service service, List<PortConfig> chosen, List<PortConfig> open) {
        Set<PortNumber> taken = new HashSet<>();
        chosen.forEach(port -> taken.add(PortNumber.of(port)));
        Map<PortConfig, Queue<PortConfig>> former = new HashMap<>();
        for (PortConfig port : service.getEndpoint().getPortsList()) {
            if (!taken.contains(PortNumber.of(port))) {
                former.computeIfAbsent(port.toBuilder().setPublishedPort(0).build(), any -> new ArrayDeque<>())
                        .add(port);
            }
        }
        open.removeIf(port -> {
            Queue<PortConfig> kept = former.get(port);
            return kept != null && !kept.isEmpty() && chosen.add(kept.remove());
        });
    }
}
