package io.osmia.shell.internal.service.flags;

import io.osmia.client.text.PortText;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.PortAddresses.Binding;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.Heading;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.EndpointSpec.ResolutionMode;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flag for the endpoint mode, and the rules for the lists of networks and ports. */
@Heading(ListFlags.ENDPOINT)
final class EndpointFlags {

    /** The values of {@code --endpoint-mode}. */
    enum Mode {
        VIP,
        DNSRR
    }

    @Option(names = "--endpoint-mode", paramLabel = "vip|dnsrr", description = "Endpoint mode: the service name resolves to one virtual IP (vip), or to the IPs of its tasks (dnsrr). Default: vip.")
    private @Nullable Mode mode;

    void mergeInto(ServiceSpec.Builder spec) {
        if (mode != null) {
            spec.getEndpointBuilder().setMode(mode == Mode.VIP ? ResolutionMode.VIP : ResolutionMode.DNSRR);
            withoutEmptyEndpoint(spec);
        }
    }

    static boolean removeNetwork(List<NetworkAttachmentConfig> networks, String word, NodeConnection session) {
        String id = session.client().networks().get(word).getId();
        return networks.removeIf(network -> network.getTarget().equals(id));
    }

    /** Removes the ports with the same target and protocol, and with the same published port if one was given. */
    static boolean removePort(List<Binding> ports, String word) {
        Set<PortConfig> meant = PortText.parse(word).map(EndpointFlags::numbers).collect(Collectors.toSet());
        if (!ports.removeIf(port -> meant.contains(numbers(port))
                || meant.contains(numbers(port).toBuilder().clearPublishedPort().build()))) {
            throw Failure.refused(
                    "there is no port " + word + " to remove; name it by its target port, as in 80 or 8080:80");
        }
        return true;
    }

    private static PortConfig numbers(Binding binding) {
        return binding.port().toBuilder().clearName().clearPublishMode().build();
    }

    /** A published port is unique; ports without a published number are keyed by their target. */
    static String key(Binding binding) {
        PortConfig port = binding.port();
        return (port.getPublishedPort() == 0 ? "to " + port.getTargetPort() : port.getPublishedPort())
                + port.getProtocol().name();
    }

    static List<Binding> ports(ServiceSpec.Builder spec) {
        return spec.getEndpoint().getPortsList().stream().map(port -> new Binding(port, List.of())).toList();
    }

    static void setPorts(ServiceSpec.Builder spec, List<Binding> all, List<Binding> given) {
        PortAddresses.publish(spec, PortAddresses.ports(all), given);
        withoutEmptyEndpoint(spec);
    }

    /** An empty endpoint spec is left out, because it would count as a change of a service that has none. */
    private static void withoutEmptyEndpoint(ServiceSpec.Builder spec) {
        if (spec.getEndpoint().equals(EndpointSpec.getDefaultInstance())) {
            spec.clearEndpoint();
        }
    }
}
