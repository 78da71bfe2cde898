package io.osmia.network.internal.ports;

import io.osmia.model.Subnet;
import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.facts.PortPublication.Port;
import io.osmia.network.internal.facts.ResolverRoute;
import io.osmia.network.internal.kernel.Flows.Flow;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.MachineFacts;
import io.osmia.network.internal.kernel.RuleTable;
import io.osmia.network.internal.kernel.RuleTable.Element;
import io.osmia.network.internal.kernel.RuleTable.Part;
import io.osmia.network.internal.overlay.Gateway;
import io.osmia.network.internal.overlay.OverlaySwitches;
import io.osmia.wire.Ipv6Visitors;
import io.osmia.wire.osmia.OverlayNetwork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The rules in the {@link Gateway}: published ports lead to tasks on any node, and tasks reach the world through the machine. */
public final class GatewayRules {

    /**
     * Sets and base chains of the gateway's table. Tasks cannot send VXLAN, since nodes would deliver it into any
     * network. Untracked packets are DNS queries for a spare name server. The relay for IPv6 connects from within the gateway, and
     * gets its orders and the segments of {@code TcpResets} on loopback. TCP's segment size is lowered to the network's MTU, since
     * a task whose link still has a larger MTU announces a larger one.
     * c_hops gives back the hop that the gateway takes from replies with a low TTL, so a task is as near as a container on Docker's
     * bridge. EC2's metadata service admits containers by that distance; the machine still drops a reply with a TTL of 1.
     */
    private static final String FRAME = """
              map ports { type inet_proto . inet_service : verdict; }
              map targets { type inet_proto . inet_service : inet_service; }
              set sourced { type inet_proto . inet_service; }
              set outgoing { type ifname; }
              map confined { type ipv4_addr : verdict; }
              chain c_published {
                meta l4proto . th dport @sourced ct mark set 1
                meta l4proto . th dport vmap @ports
              }
              chain c_pre { type nat hook prerouting priority -100; iifname "%1$s" ip daddr %2$s goto c_published; }
              chain c_hops { type filter hook prerouting priority -150;
                ip ttl 2 iifname "%1$s" ct direction reply ip ttl set 3
                ip ttl 1 iifname "%1$s" ct direction reply ip ttl set 2
              }
              chain c_relayed { type nat hook output priority -100; ip daddr %4$s goto c_published; }
              chain c_post { type nat hook postrouting priority 100;
                oifname "%1$s" snat to %2$s
                ct status dnat ct mark != 1 masquerade
              }
              chain c_forward { type filter hook forward priority 0; policy drop;
                tcp flags & syn == syn tcp option maxseg size set rt mtu
                ct state established,related,untracked accept
                ct state invalid drop
                ct status dnat oifname != "%1$s" accept
                udp dport %3$d drop
                ip saddr vmap @confined
                iifname @outgoing oifname "%1$s" accept
              }
              chain c_in { type filter hook input priority 0; policy drop;
                ct state established,related accept
                iif lo tcp flags & (syn | ack) == (syn | ack) accept
                ct state invalid drop
                iifname != "%1$s" ip daddr != %4$s meta l4proto { tcp, udp } th dport 53 accept
                iif lo ip daddr 127.0.0.1 accept
                icmp type echo-request accept
                meta l4proto tcp reject with tcp reset
                reject
              }
            """.formatted(Gateway.UPLINK, Gateway.ADDRESS, OverlaySwitches.PORT, Ipv6Visitors.SOURCES);

    private static final String OF_TEAMS = "teams";
    private static final Subnet RELAYED = Subnet.parse(Ipv6Visitors.SOURCES).orElseThrow();

    /**
     * Redirects a DNS query when no local socket listens. The kernel checks that for each packet, so it also works
     * after a crash of the node.
     */
    private static final String SPARES_FRAME = """
              map spares { type ipv4_addr : ipv4_addr; }
              chain c_question {
                socket transparent 0 return
                ip daddr set ip saddr map @spares meta mark set %d notrack
              }
              chain c_pre { type filter hook prerouting priority -300;
                meta l4proto { tcp, udp } th dport 53 iifname != "%s" fib daddr type local jump c_question
              }
            """.formatted(Gateway.STAYS, Gateway.UPLINK);

    private GatewayRules() {}

    static RuleTable table(List<KnownNetwork> networks, List<PortPublication> publications) throws IOException {
        Map<String, Part> parts = new HashMap<>();
        List<Element> confined = networks.stream().flatMap(network -> network.confinedAddresses().stream())
                .map(address -> new Element("confined", address, "jump " + OF_TEAMS)).toList();
        if (!confined.isEmpty()) {
            parts.put(OF_TEAMS, new Part(confined, rulesOfTeams(MachineFacts.engineBridges())));
        }
        for (KnownNetwork network : networks) {
            OverlayNetwork info = network.info().orElseThrow();
            if (!info.getInternal()) {
                String name = KernelNames.gatewayInterface(info.getVni());
                parts.put(name, Part.of(List.of(new Element("outgoing", '"' + name + '"'))));
            }
        }
        for (PortPublication publication : publications) {
            if (!publication.backends().isEmpty()) {
                parts.put(publication.name(), part(publication));
            }
        }
        return new RuleTable("osm_gateway", FRAME, parts);
    }

    /**
     * Clouds give out the machine's role at a link-local address, and the containers on an engine's bridge are those of others
     * (rule 5.19). The rules are here, because a task with raw sockets bypasses those in its own namespace.
     */
    private static List<String> rulesOfTeams(Map<String, Subnet> bridges) {
        List<String> rules = new ArrayList<>(
                List.of("ip daddr 169.254.0.0/16 meta l4proto { tcp, udp } th dport 53 return",
                        "ip daddr 169.254.0.0/16 reject"));
        bridges.forEach((own, subnet) -> rules.add("ip daddr " + subnet + " ip daddr != " + own + " reject"));
        return rules;
    }

    private static Part part(PortPublication publication) {
        List<Element> elements = new ArrayList<>();
        for (Port port : publication.ports()) {
            elements.add(new Element("ports", port.key(), "goto " + publication.name()));
            elements.add(new Element("targets", port.key(), Integer.toString(port.target())));
            if (port.preserveSource()) {
                elements.add(new Element("sourced", port.key()));
            }
        }
        return new Part(elements, publication.ports().stream()
                .map(Port::protocol)
                .distinct()
                .flatMap(protocol -> rules(publication, "meta l4proto " + protocol).stream())
                .toList());
    }

    private static List<String> rules(PortPublication publication, String match) {
        if (publication.ownTargets().isEmpty()) {
            return List.of(match + " dnat to " + RuleTable.roundRobin(publication.backends())
                    + " : meta l4proto . th dport map @targets");
        }
        Map<String, Integer> targets = new LinkedHashMap<>();
        publication.backends()
                .forEach(task -> targets.put(task, publication.target(publication.ports().getFirst(), task)));
        return RuleTable.roundRobin(match, targets);
    }

    /** The publications with a UDP port; their flows have to be removed when the backends change. */
    static List<PortPublication> withUdp(List<PortPublication> publications) {
        return publications.stream()
                .filter(one -> one.ports().stream().anyMatch(port -> port.protocol().equals("udp")))
                .toList();
    }

    /** Whether a flow of the gateway was addressed to a port of this machine. */
    public static boolean isPublished(Flow flow) {
        return flow.destination().equals(Gateway.ADDRESS)
                || RELAYED.contains(Subnet.address(flow.destination()).orElse(0));
    }

    /** Flows of UDP to a published port that do not lead to one of its tasks. */
    static Predicate<Flow> stale(List<PortPublication> publications) {
        record Targets(PortPublication publication, Port port) {}
        Map<String, Targets> targets = new HashMap<>();
        publications.forEach(one -> one.ports()
                .forEach(port -> targets.put(port.key(), new Targets(one, port))));
        return flow -> {
            if (!flow.udp() || !isPublished(flow)) {
                return false;
            }
            Targets wanted = targets.get(Port.key(flow.protocol(), flow.port()));
            return wanted == null || !wanted.publication().backends().contains(flow.target())
                    || wanted.publication().target(wanted.port(), flow.target()) != flow.targetPort();
        };
    }

    /**
     * The table that passes DNS queries to another node while this one does not listen. Queries keep their source, so
     * the other node knows the task and answers it directly. It is a separate table, since some kernels lack the socket
     * match.
     */
    public static RuleTable spares(Collection<ResolverRoute> routes) {
        Map<String, Part> parts = new HashMap<>();
        for (ResolverRoute route : routes) {
            if (!route.spare().isEmpty()) {
                parts.put(route.asker(), Part.of(List.of(new Element("spares", route.asker(), route.spare()))));
            }
        }
        return new RuleTable("osm_spares", SPARES_FRAME, parts);
    }
}
