package io.osmia.network.internal.task;

import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.PortPublication.Port;
import io.osmia.network.internal.facts.ResolverRoute;
import io.osmia.network.internal.kernel.Flows.Flow;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.RuleTable;
import io.osmia.network.internal.kernel.RuleTable.Element;
import io.osmia.network.internal.kernel.RuleTable.Part;
import io.osmia.wire.Ipv6Visitors;
import io.osmia.wire.osmia.NetworkService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The rules in the namespace of a task. They translate the virtual address of a service to one of its tasks, which
 * therefore sees the caller's own address; redirect DNS queries to the node; and limit the ingress network to published
 * and routed ports.
 */
final class TaskRuleTable {

    static final String NAME = "osm_vip";

    /**
     * Sets and base chains of the table. TCP is rejected with a reset, which a client notices at once; other refusals
     * take a second. The priority of c_out precedes Docker's own rule for 127.0.0.11 in an attached container.
     */
    private static final String FRAME = """
              map vips { type ipv4_addr : verdict; }
              set idle { type ipv4_addr; }
              set idle_ports { type ipv4_addr . inet_service; }
              map resolver { type ipv4_addr : ipv4_addr; }
              map spare { type ipv4_addr : ipv4_addr; }
              chain c_out { type nat hook output priority -110;
                ip daddr vmap @vips
                meta l4proto { tcp, udp } th dport 53 dnat to ip daddr map @resolver
              }
              chain c_post { type nat hook postrouting priority 90; ip saddr 127.0.0.0/8 oif != lo masquerade; }
              chain c_idle { type filter hook output priority 0;
                ip daddr @idle meta l4proto tcp reject with tcp reset
                ip daddr @idle reject
                ip daddr . tcp dport @idle_ports reject with tcp reset
              }
              chain c_pre { type filter hook prerouting priority -300;
                ip daddr 127.0.0.0/8 iif != lo drop
                th sport 53 meta l4proto { tcp, udp } ip saddr set ip saddr map @spare
              }
            """;

    /**
     * Additional chains for a task in the ingress network, which is its {@code eth0}. Tasks that share no other network
     * must not reach each other through it. Only that network checks the addresses that a proxy trusts.
     */
    private static final String INGRESS_FRAME = """
              set published { type inet_proto . inet_service; }
              chain c_ingress_in { type filter hook prerouting priority -150;
                iifname != "eth0" ip saddr %s drop
                iifname != "eth0" accept
                ct state established,related accept
                meta l4proto . th dport @published accept
                drop
              }
              chain c_ingress_out { type filter hook output priority 0;
                ct state != new accept
                oifname "eth0" ip daddr %s ip daddr != %s drop
              }
            """;

    private TaskRuleTable() {}

    /**
     * The virtual addresses of some networks; all tasks in these networks share them.
     *
     * @param backends by virtual address
     */
    record VirtualAddresses(Map<String, List<String>> backends, Map<String, Part> parts) {

        static VirtualAddresses of(List<KnownNetwork> networks) {
            return of(networks, false);
        }

        static VirtualAddresses of(List<KnownNetwork> networks, boolean proxy) {
            Map<String, List<String>> all = new HashMap<>();
            networks.forEach(network -> all.putAll(network.virtualAddresses(proxy)));
            Map<String, Map<Integer, Map<String, Integer>>> byPort = new HashMap<>();
            if (proxy) {
                networks.forEach(network -> byPort.putAll(network.routedByPort()));
            }
            Map<String, Part> parts = new HashMap<>();
            all.forEach((address, backends) -> parts.put(chain(address),
                    part(address, backends, byPort.getOrDefault(address, Map.of()))));
            return new VirtualAddresses(all, parts);
        }

        private static String chain(String address) {
            return "s_" + KernelNames.hex(address);
        }

        /** @param byPort as {@link KnownNetwork#routedByPort} has it for the address */
        private static Part part(String address, List<String> backends, Map<Integer, Map<String, Integer>> byPort) {
            if (backends.isEmpty()) {
                return Part.of(List.of(new Element("idle", address)));
            }
            List<Element> elements = new ArrayList<>(List.of(new Element("vips", address, "goto " + chain(address))));
            List<String> rules = new ArrayList<>();
            byPort.forEach((port, targets) -> {
                if (targets.isEmpty()) {
                    elements.add(new Element("idle_ports", address + " . " + port));
                    rules.add("tcp dport " + port + " accept");
                } else {
                    rules.addAll(RuleTable.roundRobin("tcp dport " + port, targets));
                }
            });
            rules.add("dnat to " + RuleTable.roundRobin(backends));
            return new Part(elements, rules);
        }
    }

    /** @param hostPorts the task's ports in mode host */
    static RuleTable of(String task, List<KnownNetwork> networks, VirtualAddresses virtual, ResolverRoute route,
            List<Port> hostPorts) {
        Map<String, Part> parts = new HashMap<>(virtual.parts());
        parts.put("resolver", Part.of(List.of(new Element("resolver", ResolverRoute.RESOLVER, route.server()))));
        if (!route.spare().isEmpty()) {
            // A response of the spare name server has to appear to come from the server that was asked.
            parts.put("spare", Part.of(List.of(new Element("spare", route.spare(), route.server()))));
        }
        Optional<KnownNetwork> ingress = networks.stream().filter(KnownNetwork::ingress).findFirst();
        if (ingress.isEmpty()) {
            return new RuleTable(NAME, FRAME, parts);
        }
        Set<String> open = ingress.get().openPorts(task);
        if (networks.size() == 1) {
            hostPorts.forEach(port -> open.add(Port.key(port.protocol(), port.target())));
        }
        parts.put("published", Part.of(open.stream().map(key -> new Element("published", key)).toList()));
        NetworkService service = ingress.get().serviceOf(task);
        String subnet = ingress.get().info().orElseThrow().getSubnet();
        String reachable = service.getProxy() ? subnet : ingress.get().own().orElseThrow().getAddress();
        return new RuleTable(NAME, FRAME + INGRESS_FRAME.formatted(Ipv6Visitors.PROXY_SOURCES, subnet, reachable),
                parts);
    }

    /** Whether a change of the virtual addresses can make flows stale: an address is new, or has lost a backend. */
    static boolean outdatesFlows(Map<String, List<String>> former, Map<String, List<String>> now) {
        return !former.keySet().equals(now.keySet()) || former.entrySet().stream().anyMatch(entry -> {
            List<String> backends = now.getOrDefault(entry.getKey(), List.of());
            return !backends.equals(entry.getValue()) && !backends.containsAll(entry.getValue());
        });
    }

    /** Flows of UDP to a present or former virtual address that do not lead to one of its backends. */
    static Predicate<Flow> stale(Map<String, List<String>> former, Map<String, List<String>> now) {
        return flow -> flow.udp()
                && (former.containsKey(flow.destination()) || now.containsKey(flow.destination()))
                && !now.getOrDefault(flow.destination(), List.of()).contains(flow.target());
    }
}
