package io.osmia.allocator.internal;

import io.osmia.store.NetworkUse;
import io.osmia.wire.PortNumber;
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
    static boolean allocated(Service service, Ledger ledger) {
        if (!needed(service)) {
            return !service.hasEndpoint();
        }
        Endpoint endpoint = service.getEndpoint();
        Set<String> present = new HashSet<>();
        endpoint.getVirtualIpsList().forEach(vip -> present.add(vip.getNetworkId()));
        return service.hasEndpoint()
                && endpoint.getSpec().equals(service.getSpec().getEndpoint())
                && networks(service, ledger).filter(present::equals).isPresent();
    }

    private static boolean needed(Service service) {
        return service.getSpec().hasEndpoint() || !NetworkUse.overlays(service.getSpec()).isEmpty();
    }

    /** Where it needs a virtual address; empty while there is no ingress network although it needs one. */
    private static Optional<Set<String>> networks(Service service, Ledger ledger) {
        Set<String> networks = new HashSet<>();
        if (NetworkUse.publishes(service.getSpec())) {
            if (ledger.ingress().isEmpty()) {
                return Optional.empty();
            }
            networks.add(ledger.ingress().get());
        }
        if (service.getSpec().getEndpoint().getMode() == EndpointSpec.ResolutionMode.VIP) {
            NetworkUse.overlays(service.getSpec()).forEach(network -> networks.add(network.getTarget()));
        }
        return Optional.of(networks);
    }

    /** The service with the endpoint that its spec asks for; it keeps what it has of it. One that has to wait gets nothing. */
    static Outcome<Service> give(Service service, Ledger ledger) {
        Outcome<Service> outcome = whole(service, ledger);
        if (outcome instanceof Outcome.Waits<Service>) {
            ledger.restore(service);
        }
        return outcome;
    }

    private static Outcome<Service> whole(Service service, Ledger ledger) {
        if (!needed(service)) {
            return new Outcome.Given<>(service.toBuilder().clearEndpoint().build());
        }
        Optional<Set<String>> networks = networks(service, ledger);
        if (networks.isEmpty()) {
            return new Outcome.Waits<>("it publishes ports, and the ingress network is missing or has no subnet yet");
        }
        for (NetworkAttachmentConfig network : NetworkUse.overlays(service.getSpec())) {
            if (!ledger.allocated(network.getTarget())) {
                return new Outcome.Waits<>("its network " + network.getTarget() + " is missing or has no subnet yet");
            }
        }
        Endpoint.Builder endpoint = Endpoint.newBuilder().setSpec(service.getSpec().getEndpoint());
        for (String network : networks.get().stream().sorted().toList()) {
            Optional<String> address = ledger.address(Ledger.service(service.getId()), network, "");
            if (address.isEmpty()) {
                return new Outcome.Waits<>("network " + network + " has no address left for it");
            }
            endpoint.addVirtualIpsBuilder().setNetworkId(network).setAddr(address.get());
        }
        return ports(service, ledger)
                .then(ports -> new Outcome.Given<>(
                        service.toBuilder().setEndpoint(endpoint.addAllPorts(ports)).build()));
    }

    /** Rules 5.4.2 to 5.4.4: what the user chose comes first. */
    private static Outcome<List<PortConfig>> ports(Service service, Ledger ledger) {
        List<PortConfig> chosen = new ArrayList<>();
        List<PortConfig> open = new ArrayList<>();
        for (PortConfig port : service.getSpec().getEndpoint().getPortsList()) {
            boolean free = port.getPublishMode() == PublishMode.INGRESS && port.getPublishedPort() == 0;
            (free ? open : chosen).add(port);
        }
        for (PortConfig port : chosen) {
            Optional<String> publisher = port.getPublishMode() == PublishMode.INGRESS
                    ? ledger.publisher(port).filter(other -> !other.equals(service.getId()))
                    : Optional.empty();
            if (publisher.isPresent()) {
                return new Outcome.Waits<>("its port " + port.getPublishedPort() + " is taken by service "
                        + publisher.get());
            }
        }
        keepFormer(service, chosen, open);
        ledger.publish(service.getId(), chosen);
        for (PortConfig port : open) {
            int number = ledger.freePort(service.getId(), port.getProtocol());
            if (number == 0) {
                return new Outcome.Waits<>("no port is free for it; publish a port of your choice");
            }
            chosen.add(port.toBuilder().setPublishedPort(number).build());
        }
        return new Outcome.Given<>(chosen);
    }

    /** Moves the open ports for which the service has a number already to the chosen ones, with that number. */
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
