package io.osmia.network.internal.ports;

import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.kernel.RuleTable;
import io.osmia.network.internal.kernel.RuleTable.Element;
import io.osmia.network.internal.kernel.RuleTable.Part;
import io.osmia.network.internal.overlay.OverlaySwitches;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The rules by which a machine accepts the packets of the cluster's networks only from its nodes, since VXLAN has no authentication.
 * They leave other VXLAN numbers alone: a swarm on the same machine shares the port, and may have further members.
 */
final class VxlanGuard {

    static final String TABLE = "osm_vxlan";

    private static final String FRAME = """
              set nodes { type ipv4_addr; }
              map strangers { type inet_service : verdict; }
              chain c_pre { type filter hook input priority -10;
                meta l4proto udp ip saddr != @nodes udp dport vmap @strangers
              }
            """;

    private VxlanGuard() {}

    static RuleTable table(List<KnownNetwork> networks) {
        if (networks.isEmpty()) {
            return new RuleTable(TABLE, FRAME, Map.of());
        }
        Set<String> nodes = new TreeSet<>();
        networks.forEach(network -> nodes.addAll(network.machines()));
        String numbers = networks.stream().map(network -> Integer.toString(network.info().orElseThrow().getVni()))
                .distinct().collect(Collectors.joining(", "));
        return new RuleTable(TABLE, FRAME, Map.of(
                "nodes", Part.of(nodes.stream().map(node -> new Element("nodes", node)).toList()),
                // The VXLAN number has 24 bits, and begins 12 bytes behind the start of the UDP header.
                "stranger",
                new Part(List.of(new Element("strangers", Integer.toString(OverlaySwitches.PORT), "goto stranger")),
                        List.of("@th,96,24 { " + numbers + " } counter drop"))));
    }
}
