package io.osmia.network.internal.ports;

import io.osmia.model.Subnet;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.facts.PortPublication.Port;
import io.osmia.network.internal.kernel.Flows.Flow;
import io.osmia.network.internal.kernel.ListeningPort;
import io.osmia.network.internal.kernel.RuleTable;
import io.osmia.network.internal.kernel.RuleTable.Element;
import io.osmia.network.internal.kernel.RuleTable.Part;
import io.osmia.network.internal.overlay.Gateway;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The rules in the machine's own namespace. They pass published ports to the {@link Gateway} and masquerade its outgoing traffic;
 * they name no address of the cluster, and do not change when tasks do.
 */
final class MachineRules {

    static final String TABLE = "osm_node";

    /**
     * Sets and base chains of the table. Clients on the machine's loopback and tasks of this node are always
     * masqueraded, since replies to their addresses would not return through the machine. c_guard drops loopback
     * addresses from the gateway; replies pass it because they are translated back later. c_pre leaves loopback
     * addresses alone: the kernel drops such packets from other machines only if they are not translated.
     */
    private static final String FRAME = """
              set ports { type inet_proto . inet_service; }
              map bound { type inet_proto . inet_service : verdict; }
              set sourced { type inet_proto . inet_service; }
              set programs { type ipv4_addr . inet_proto . inet_service; }
              set unrouted { type ifname . ifname; }
              chain c_published {
                ip daddr . meta l4proto . th dport @programs return
                meta l4proto . th dport @ports dnat to %3$s
                meta l4proto . th dport vmap @bound
              }
              chain c_guard { type filter hook prerouting priority -150;
                iifname != "%1$s" accept
                ip daddr 127.0.0.0/8 drop
                ip saddr 127.0.0.0/8 drop
                ct state invalid drop
              }
              chain c_pre { type nat hook prerouting priority -110;
                ip daddr != 127.0.0.0/8 fib daddr type local jump c_published
              }
              chain c_out { type nat hook output priority -110; fib daddr type local jump c_published; }
              chain c_post { type nat hook postrouting priority 90;
                oifname "%1$s" ip saddr != { 127.0.0.0/8, %3$s } meta l4proto . th dport @sourced accept
                oifname "%1$s" snat to %2$s
                ip saddr %3$s masquerade
              }
              chain c_forward { type filter hook forward priority -10;
                ct state established,related accept
                ct status dnat accept
                oifname "%1$s" drop
                iifname . oifname @unrouted drop
              }
            """.formatted(Gateway.MACHINE_LINK, Gateway.MACHINE_ADDRESS, Gateway.ADDRESS);

    private final List<Port> ports;
    private final List<ListeningPort> taken;

    /** @param listeners ports of the machine's own programs; a published one is left to its program, such as an SSH server */
    MachineRules(List<PortPublication> publications, Set<ListeningPort> listeners) {
        Set<String> published = new HashSet<>();
        publications.forEach(one -> one.ports().forEach(port -> published.add(port.key())));
        this.taken = listeners.stream().filter(listener -> published.contains(listener.key()))
                .sorted(Comparator.comparingInt(ListeningPort::port)).toList();
        taken.stream().filter(ListeningPort::everywhere).forEach(listener -> published.remove(listener.key()));
        this.ports = publications.stream()
                .flatMap(one -> one.ports().stream())
                .filter(port -> published.contains(port.key()))
                .toList();
    }

    /** The listeners of other programs that occupy a published port on all addresses of the machine. */
    List<ListeningPort> conflicts() {
        return taken.stream().filter(ListeningPort::everywhere).toList();
    }

    /** @param unrouted as {@link IpForwarding#unrouted} */
    RuleTable table(Map<String, List<String>> unrouted) {
        Map<String, Part> parts = new HashMap<>();
        Map<List<Subnet>, String> chains = new HashMap<>();
        for (Port port : ports) {
            Element open = port.addresses().isEmpty() ? new Element("ports", port.key())
                    : new Element("bound", port.key(), "goto " + chains.computeIfAbsent(port.addresses(),
                            _ -> "a_" + port.protocol() + port.published()));
            parts.put(port.key(), Part.of(
                    port.preserveSource() ? List.of(open, new Element("sourced", port.key())) : List.of(open)));
        }
        chains.forEach((addresses, chain) -> parts.put(chain, new Part(List.of(),
                addresses.stream().map(subnet -> "ip daddr " + subnet + " dnat to " + Gateway.ADDRESS).toList())));
        parts.put("programs", Part.of(taken.stream()
                .filter(listener -> !listener.everywhere())
                .map(listener -> new Element("programs", listener.address() + " . " + listener.key()))
                .toList()));
        List<Element> pairs = new ArrayList<>();
        unrouted.forEach((from, others) -> others
                .forEach(to -> pairs.add(new Element("unrouted", '"' + from + "\" . \"" + to + '"'))));
        parts.put("unrouted", Part.of(pairs));
        return new RuleTable(TABLE, FRAME, parts);
    }

    /**
     * Selects the flows that the current rules would translate differently: UDP flows, and connections that an earlier
     * version of the node sent directly to a task. Without their entry such connections get a reset instead of a
     * timeout.
     *
     * @param addresses the machine's addresses
     */
    Predicate<Flow> stale(Set<String> addresses) {
        Map<String, Port> open = new HashMap<>();
        ports.forEach(port -> open.put(port.key(), port));
        return flow -> {
            String key = Port.key(flow.protocol(), flow.port());
            boolean toGateway = flow.target().equals(Gateway.ADDRESS);
            boolean published = open.get(key) instanceof Port port && port.isOpenOn(flow.destination())
                    && (addresses.contains(flow.destination()) || flow.destination().startsWith("127."))
                    && !taken.contains(new ListeningPort(flow.protocol(), flow.port(), flow.destination()));
            return published
                    ? !toGateway && (flow.udp() || flow.translated())
                    : toGateway && flow.udp() && flow.translated();
        };
    }
}
