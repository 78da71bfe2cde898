package io.osmia.control.internal.rules;

import io.osmia.control.Refusal;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.PortNumber;
import io.osmia.model.PredefinedNetworks;
import io.osmia.settings.PortAddresses;
import io.osmia.store.NetworkUse;
import io.osmia.wire.swarmkit.ContainerSpec.DNSConfig;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks of a service's ports, networks and name servers that need no other objects (rules 1.4.11 and 5.6.11). */
final class EndpointRules {

    private static final int HIGHEST_PORT = 65_535;

    private EndpointRules() {}

    static Optional<Refusal> check(ServiceSpec spec) {
        EndpointSpec endpoint = spec.getEndpoint();

        return Refusal.first(
                () -> Refusal.when(
                        endpoint.getMode() == EndpointSpec.ResolutionMode.DNSRR && NetworkUse.publishes(spec),
                        "EndpointSpec: port published with ingress mode can't be used with dnsrr mode"),
                () -> Refusal.when(publishesTwice(endpoint), "EndpointSpec: duplicate published ports provided"),
                () -> endpoint.getPortsList().stream().flatMap(port -> port(port).stream()).findFirst(),
                () -> addressWithoutNetwork(spec),
                () -> NetworkUse.named(spec).stream()
                        .filter(network -> PredefinedNetworks.is(network.getTarget()))
                        .flatMap(network -> predefined(spec, network).stream())
                        .findFirst(),
                () -> driverOptions(spec),
                () -> dns(spec.getTask().getContainer().getDnsConfig()));
    }

    /** The node's rules limit a port to its addresses, and they only lead to tasks in a network of the cluster. */
    private static Optional<Refusal> addressWithoutNetwork(ServiceSpec spec) {
        PortAddresses addresses = PortAddresses.in(spec.getAnnotations());
        return Refusal.when(!NetworkUse.publishes(spec) && NetworkUse.overlays(spec).isEmpty()
                && spec.getEndpoint().getPortsList().stream().anyMatch(port -> !addresses.of(port).isEmpty()),
                "a port in mode host can only have an address if the service is in an overlay network; add one");
    }

    private static boolean publishesTwice(EndpointSpec endpoint) {
        Set<PortNumber> seen = new HashSet<>();
        return !endpoint.getPortsList().stream()
                .filter(port -> port.getPublishedPort() != 0)
                .allMatch(port -> seen.add(PortNumber.of(port)));
    }

    private static Optional<Refusal> port(PortConfig port) {
        if (port.getProtocol() == PortConfig.Protocol.UNRECOGNIZED) {
            return Optional
                    .of(Refusal.invalid("EndpointSpec: port " + port.getTargetPort() + " has the unknown protocol "
                            + port.getProtocolValue() + "; use TCP, UDP or SCTP"));
        }
        if (port.getPublishMode() == PortConfig.PublishMode.UNRECOGNIZED) {
            return Optional.of(Refusal.invalid("EndpointSpec: port " + port.getTargetPort()
                    + " has the unknown publish mode " + port.getPublishModeValue() + "; use INGRESS or HOST"));
        }
        return Stream.of(port.getTargetPort(), port.getPublishedPort())
                .filter(number -> Integer.compareUnsigned(number, HIGHEST_PORT) > 0)
                .findFirst()
                .map(number -> Refusal.invalid("EndpointSpec: there is no port " + Integer.toUnsignedString(number)
                        + ", the highest is " + HIGHEST_PORT));
    }

    private static Optional<Refusal> predefined(ServiceSpec spec, NetworkAttachmentConfig network) {
        String name = "network " + network.getTarget();
        boolean host = network.getTarget().equals(PredefinedNetworks.HOST);
        List<PortConfig> ports = spec.getEndpoint().getPortsList();
        return Refusal.first(
                () -> Refusal.when(network.getAddressesCount() > 0,
                        name + " does not support fixed IP addresses; remove the option ip"),
                () -> Refusal.when(!host && ExecutorNeed.of(spec.getTask()).hostProcess(),
                        name + " is the bridge of a container engine; leave it out for a process"),
                () -> Refusal.when(host && NetworkUse.named(spec).size() > 1,
                        name + " cannot be combined with other networks"),
                () -> Refusal.when(
                        host && ports.stream().anyMatch(port -> port.getPublishMode() != PortConfig.PublishMode.HOST
                                || port.getPublishedPort() != port.getTargetPort()),
                        "tasks in " + name
                                + " open their ports on the machine themselves; publish no ports, or use mode=host"
                                + " with the same published and target port"));
    }

    /** Docker's overlay driver reads no option of an attachment. Only the engine's own options have an effect there. */
    private static Optional<Refusal> driverOptions(ServiceSpec spec) {
        return NetworkUse.named(spec).stream()
                .flatMap(network -> network.getDriverAttachmentOptsMap().keySet().stream())
                .filter(option -> option.startsWith("com.docker.network.endpoint."))
                .findFirst()
                .map(option -> Refusal.notYet("the driver option " + option + " of a service's network"));
    }

    private static Optional<Refusal> dns(DNSConfig dns) {
        return Refusal.first(
                () -> dns.getNameserversList().stream()
                        .filter(server -> !isAddress(server))
                        .findFirst()
                        .map(server -> Refusal
                                .invalid("dns_config: name server '" + server + "' is not an IP address")),
                () -> Stream.concat(dns.getSearchList().stream(), dns.getOptionsList().stream())
                        .filter(word -> !word.matches("[A-Za-z0-9_.:-]+"))
                        .findFirst()
                        .map(word -> Refusal.invalid("dns_config: '" + word + "' is not one word")));
    }

    private static boolean isAddress(String text) {
        try {
            // Java also takes short forms, such as 10.1 for 10.0.0.1.
            return InetAddress.ofLiteral(text).getHostAddress().equals(text) || text.contains(":");
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
