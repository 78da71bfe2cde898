package io.osmia.shell.internal.service.flags;

import io.osmia.client.OsmiaClient;
import io.osmia.client.text.NetworkText;
import io.osmia.client.text.PortText;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.PortAddresses.Binding;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Flags of an update that change single networks or ports. Removals apply first, so that one update can publish a target port
 * under another number.
 */
@Heading("Networks and ports")
final class EndpointEntryFlags {

    @Option(names = "--network-add", paramLabel = "NETWORK", description = "Add or change a network. Repeatable.")
    private @Nullable List<String> networks;

    @Option(names = "--network-rm", paramLabel = "NETWORK", description = "Remove a network. Repeatable.")
    private @Nullable List<String> networksRemoved;

    @Option(names = "--publish-add", paramLabel = "[PORT:]TARGET", description = "Add or change a port. Repeatable.")
    private @Nullable List<String> ports;

    @Option(names = "--publish-rm", paramLabel = "[PORT:]TARGET", description = "Remove a port, given by its target port. Repeatable.")
    private @Nullable List<String> portsRemoved;

    void mergeInto(ServiceSpec.Builder spec, OsmiaClient client) {
        if (ports != null || portsRemoved != null) {
            mergePorts(spec);
        }
        if (networks != null || networksRemoved != null) {
            mergeNetworks(spec, client);
        }
    }

    private void mergePorts(ServiceSpec.Builder spec) {
        List<PortConfig> left = new ArrayList<>(spec.getEndpoint().getPortsList());
        for (String word : EntryFlags.given(portsRemoved)) {
            if (!left.removeIf(meant(PortText.parse(word).map(Binding::port).collect(Collectors.toSet())))) {
                throw Failure.refused("there is no port " + word
                        + " to remove; name it by its target port, as in 80 or 8080:80");
            }
        }
        List<Binding> added = EntryFlags.given(ports).stream().flatMap(PortText::parse).toList();
        EndpointFlags.setPorts(spec,
                EntryFlags.changed("port", EndpointEntryFlags::key, left, PortAddresses.ports(added), null), added);
    }

    /** Matches ports with the same target and protocol, and with the same published port if one was given. */
    private static Predicate<PortConfig> meant(Set<PortConfig> given) {
        Set<PortConfig> plain = given.stream().map(EndpointEntryFlags::numbers).collect(Collectors.toSet());
        return port -> plain.contains(numbers(port))
                || plain.contains(numbers(port).toBuilder().clearPublishedPort().build());
    }

    private static PortConfig numbers(PortConfig port) {
        return port.toBuilder().clearName().clearPublishMode().build();
    }

    /** A published port is unique; ports without a published number are keyed by their target. */
    private static String key(PortConfig port) {
        return (port.getPublishedPort() == 0 ? "to " + port.getTargetPort() : port.getPublishedPort())
                + port.getProtocol().name();
    }

    private void mergeNetworks(ServiceSpec.Builder spec, OsmiaClient client) {
        List<NetworkAttachmentConfig> left = new ArrayList<>(spec.getTask().getNetworksList());
        for (String word : EntryFlags.given(networksRemoved)) {
            String id = client.networks().get(word).getId();
            if (!left.removeIf(network -> network.getTarget().equals(id))) {
                throw Failure.refused("there is no network " + word + " to remove");
            }
        }
        List<NetworkAttachmentConfig> added = NetworkText.parse(EntryFlags.given(networks), client);
        spec.getTaskBuilder()
                .clearNetworks()
                .addAllNetworks(
                        EntryFlags.changed("network", NetworkAttachmentConfig::getTarget, left, added, null));
    }
}
