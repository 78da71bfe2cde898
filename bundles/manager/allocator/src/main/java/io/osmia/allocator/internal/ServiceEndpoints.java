package io.osmia.allocator.internal;

import io.osmia.model.PortNumber;
import io.osmia.settings.KeptPorts;
import io.osmia.settings.ProbeLabels;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.KeptPortMarks;
import io.osmia.wire.RoleAddresses;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The endpoint of a service: its ports and virtual addresses (rules 5.3, 5.4 and 5.18). */
final class ServiceEndpoints {

    private ServiceEndpoints() {}

    /** Whether the service has the endpoint that its spec asks for, and nothing else but what outdated tasks need. */
    static boolean allocated(View view, Service service, AllocationIndex index) {
        if (!coversSpec(service, index)) {
            return false;
        }
        Endpoint.Builder rest = Endpoint.newBuilder().addAllPorts(
                service.getEndpoint().getPortsList().stream().filter(KeptPortMarks::isMarked).toList());
        Set<String> networks = networks(service, index).orElseThrow();
        service.getEndpoint().getVirtualIpsList().stream().filter(vip -> !networks.contains(vip.getNetworkId()))
                .forEach(rest::addVirtualIps);
        Endpoint kept = kept(view, service, rest.getPortsList(), index);
        boolean needsEndpoint = needed(service) || !kept.equals(Endpoint.getDefaultInstance());
        return kept.equals(rest.build()) && service.hasEndpoint() == needsEndpoint;
    }

    /** Whether the endpoint has all that the spec asks for. */
    static boolean coversSpec(Service service, AllocationIndex index) {
        Endpoint endpoint = service.getEndpoint();
        Map<String, Set<String>> present = new HashMap<>();
        endpoint.getVirtualIpsList().forEach(vip -> present.put(vip.getNetworkId(), RoleAddresses.of(vip).keySet()));
        Optional<Set<String>> networks = networks(service, index);
        return (service.hasEndpoint() || !needed(service))
                && endpoint.getSpec().equals(service.getSpec().getEndpoint())
                && networks.isPresent()
                && networks.get().stream()
                        .allMatch(network -> roles(service, network, index).equals(present.get(network)));
    }

    /** Those of the ports, and of the virtual addresses in networks that the spec has left, that outdated tasks need (rule 5.18). */
    private static Endpoint kept(View view, Service service, List<PortConfig> unwantedPorts, AllocationIndex index) {
        Set<String> networks = new HashSet<>(networks(service, index).orElseThrow());
        NetworkUse.overlays(service.getSpec()).forEach(network -> networks.add(network.getTarget()));
        Endpoint.Builder unwanted = Endpoint.newBuilder().addAllPorts(unwantedPorts);
        service.getEndpoint().getVirtualIpsList().stream()
                .filter(vip -> !networks.contains(vip.getNetworkId()) && index.allocated(vip.getNetworkId()))
                .forEach(unwanted::addVirtualIps);
        return index.kept().needed(view, service, unwanted.build(), index);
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
    static Allocation<Service> give(View view, Service service, AllocationIndex index) {
        Allocation<Service> outcome = whole(view, service, index);
        if (outcome instanceof Allocation.Waits<Service>) {
            index.restore(service);
        }
        return outcome;
    }

    private static Allocation<Service> whole(View view, Service service, AllocationIndex index) {
        Optional<Set<String>> networks = networks(service, index);
        if (networks.isEmpty()) {
            return new Allocation.Waits<>(
                    "the service publishes ports, and the ingress network is missing or has no subnet yet");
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
                return new Allocation.Waits<>("network " + network + " has no free IP address for the service");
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
        return addPorts(view, service, endpoint, index).then(whole -> new Allocation.Given<>(with(service, whole)));
    }

    private static Service with(Service service, Endpoint endpoint) {
        boolean needsEndpoint = needed(service) || endpoint.getVirtualIpsCount() > 0 || endpoint.getPortsCount() > 0;
        return (needsEndpoint ? service.toBuilder().setEndpoint(endpoint) : service.toBuilder().clearEndpoint())
                .build();
    }

    /**
     * Allocates the published ports, and adds what is kept for outdated tasks. The ports that the user chose are listed first, the kept
     * ones last (rules 5.4.2 to 5.4.4).
     */
    private static Allocation<Endpoint> addPorts(View view, Service service, Endpoint.Builder endpoint,
            AllocationIndex index) {
        List<PortConfig> chosen = new ArrayList<>();
        List<PortConfig> open = new ArrayList<>();
        for (PortConfig port : service.getSpec().getEndpoint().getPortsList()) {
            boolean free = port.getPublishMode() == PublishMode.INGRESS && port.getPublishedPort() == 0;
            (free ? open : chosen).add(KeptPortMarks.unmarked(port));
        }
        for (PortConfig port : chosen) {
            Optional<String> conflict = conflict(view, service, port, index);
            if (conflict.isPresent()) {
                return new Allocation.Waits<>(conflict.get());
            }
        }
        keepFormer(service, chosen, open);
        Endpoint kept = kept(view, service, formerPorts(service, chosen), index);
        index.publish(service.getId(), Stream.concat(chosen.stream(), kept.getPortsList().stream()).toList());
        for (PortConfig port : open) {
            int number = index.freePort(service.getId(), port.getProtocol());
            if (number == 0) {
                return new Allocation.Waits<>("no dynamic port is free for the service; publish a port of your choice");
            }
            chosen.add(port.toBuilder().setPublishedPort(number).build());
        }
        return new Allocation.Given<>(endpoint.addAllPorts(chosen).mergeFrom(kept).build());
    }

    /** A port in mode host only waits for a kept port, which the API does not refuse (rule 1.4.13). */
    private static Optional<String> conflict(View view, Service service, PortConfig port, AllocationIndex index) {
        Optional<String> publisher = index.publisher(port).filter(other -> !other.equals(service.getId()));
        if (publisher.isEmpty()) {
            return Optional.empty();
        }
        String its = "its port " + port.getPublishedPort();
        if (view.get(Table.SERVICES, publisher.get()) instanceof Service other
                && other.getEndpoint().getPortsList().stream()
                        .anyMatch(theirs -> KeptPortMarks.isMarked(theirs)
                                && PortNumber.of(theirs).equals(PortNumber.of(port)))) {
            return Optional
                    .of(its + " is in use until the update of service " + other.getId() + " has stopped the old tasks");
        }
        return publisher.filter(_ -> port.getPublishMode() == PublishMode.INGRESS)
                .map(other -> its + " is taken by service " + other);
    }

    /** The ports of the stored endpoint with other numbers than these. */
    private static List<PortConfig> formerPorts(Service service, List<PortConfig> chosen) {
        Set<PortNumber> taken = chosen.stream().map(PortNumber::of).collect(Collectors.toSet());
        return KeptPorts.ingress(service.getEndpoint().getPortsList()).stream()
                .filter(port -> !taken.contains(PortNumber.of(port))).toList();
    }

    /**
     * Keeps the numbers that the service was assigned before: moves these ports from {@code open} to {@code chosen}.
     */
    private static void keepFormer(Service service, List<PortConfig> chosen, List<PortConfig> open) {
        for (PortConfig port : KeptPorts.numbered(open, formerPorts(service, chosen))) {
            open.remove(port.toBuilder().clearPublishedPort().build());
            chosen.add(port);
        }
    }

    /** The part of the service's endpoint that a task gets, in these networks and for the ports of this spec. */
    static Endpoint ofTask(Service service, EndpointSpec spec, Set<String> networks) {
        Endpoint all = service.getEndpoint();
        Endpoint.Builder own = Endpoint.newBuilder().setSpec(spec);
        all.getVirtualIpsList().stream().filter(vip -> networks.contains(vip.getNetworkId()))
                .forEach(own::addVirtualIps);
        if (spec.equals(all.getSpec())) {
            all.getPortsList().stream().filter(port -> !KeptPortMarks.isMarked(port)).forEach(own::addPorts);
        } else {
            spec.getPortsList().stream().filter(port -> port.getPublishMode() != PublishMode.INGRESS)
                    .forEach(own::addPorts);
            own.addAllPorts(KeptPorts.numbered(spec.getPortsList(), all.getPortsList()));
        }
        return own.build();
    }
}
