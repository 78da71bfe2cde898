package io.osmia.shell.internal.service.flags;

import io.osmia.client.OsmiaClient;
import io.osmia.client.text.NetworkText;
import io.osmia.client.text.PortText;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.PortAddresses.Binding;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.EndpointSpec.ResolutionMode;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for networks and published ports. */
@Heading("Networks and ports")
final class EndpointFlags {

    /** The values of {@code --endpoint-mode}. */
    enum Mode {
        VIP,
        DNSRR
    }

    @Option(names = "--network", paramLabel = "NETWORK", description = {
        "Network of the tasks, or host or bridge; replaces all. Repeatable. With further names, or an address of its own:",
        "  name=NETWORK,alias=NAME,ip=ADDRESS"})
    private @Nullable List<String> networks;

    @Option(names = {"-p", "--publish"}, paramLabel = "[PORT:]TARGET", description = {
        "Port of every node that leads to one of the tasks, such as 8080:80, 53:53/udp, 8000-8009:8000-8009 or 127.0.0.1:8080:80; replaces all. Repeatable. On the nodes of the tasks alone:",
        "  published=8080,target=80,mode=host"})
    private @Nullable List<String> published;

    @Option(names = "--ports", paramLabel = "NAME:TARGET[:PORT]", description = "The same with mode=host, as swarmctl writes it.")
    private @Nullable List<String> named;

    @Option(names = "--endpoint-mode", paramLabel = "vip|dnsrr", description = "What the name of the service stands for: one virtual address, or those of its tasks. Default: vip.")
    private @Nullable Mode mode;

    void mergeInto(ServiceSpec.Builder spec, OsmiaClient client) {
        if (published != null || named != null) {
            List<Binding> given = Stream.concat(
                    EntryFlags.given(published).stream().flatMap(PortText::parse),
                    EntryFlags.given(named).stream().map(text -> new Binding(PortText.named(text), List.of())))
                    .toList();
            setPorts(spec, PortAddresses.ports(given), given);
        }
        if (mode != null) {
            spec.getEndpointBuilder().setMode(mode == Mode.VIP ? ResolutionMode.VIP : ResolutionMode.DNSRR);
            withoutEmptyEndpoint(spec);
        }
        if (networks != null) {
            List<NetworkAttachmentConfig> given = EntryFlags.changed(
                    "network", NetworkAttachmentConfig::getTarget, List.of(), NetworkText.parse(networks, client),
                    null);
            spec.getTaskBuilder().clearNetworks().addAllNetworks(given);
        }
    }

    static void setPorts(ServiceSpec.Builder spec, List<PortConfig> ports, List<Binding> given) {
        PortAddresses.publish(spec, ports, given);
        withoutEmptyEndpoint(spec);
    }

    /** An empty endpoint spec is left out, because it would count as a change of a service that has none. */
    private static void withoutEmptyEndpoint(ServiceSpec.Builder spec) {
        if (spec.getEndpoint().equals(EndpointSpec.getDefaultInstance())) {
            spec.clearEndpoint();
        }
    }
}
