package io.osmia.settings;

import io.osmia.model.PortList;
import io.osmia.model.Subnet;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the firewalls of a cluster's machines admit, as their nodes report it (rule 5.19). */
public final class NodeFirewalls {

    private static final int MOST_RANGES = 10;
    private static final Subnet LOOPBACK = Subnet.parse("127.0.0.0/8").orElseThrow();

    /** By the name of a firewall, the ports that any machine with it admits. */
    private final SortedMap<String, PortList> admitted = new TreeMap<>();
    /** The names of the nodes with networks and without a firewall. */
    private final SortedSet<String> open = new TreeSet<>();

    public NodeFirewalls(List<Node> nodes) {
        for (Node node : nodes) {
            Map<String, String> labels = node.getDescription().getEngine().getLabelsMap();
            if (labels.get(NetworkLabels.FIREWALL) instanceof String report) {
                String[] parts = report.split(":", 2);
                admitted.computeIfAbsent(parts[0], _ -> new PortList()).addAll(PortList.parse(parts[parts.length - 1]));
            } else if (labels.containsKey(NetworkLabels.ROUTES)) {
                open.add(node.getDescription().getHostname());
            }
        }
    }

    /** Whether any machine has ufw or firewalld. */
    public boolean any() {
        return !admitted.isEmpty();
    }

    /** The ports of a service that no client outside of the machines can reach, although they are not limited to loopback. */
    public PortList closed(Service service, PortList bypassed) {
        return open.isEmpty() ? refused(service, bypassed) : new PortList();
    }

    /** The nodes on which every published port is open, by name. */
    public List<String> withoutFirewall() {
        return List.copyOf(open);
    }

    /** The ports of a service that each firewall refuses. */
    public PortList refused(Service service, PortList bypassed) {
        PortList closed = new PortList();
        if (admitted.isEmpty()) {
            return closed;
        }
        PortAddresses addresses = PortAddresses.in(service.getSpec().getAnnotations());
        Stream<PortAddresses.Binding> written = service.getSpec().getEndpoint().getPortsList().stream()
                .map(port -> new PortAddresses.Binding(port, addresses.of(port)));
        Stream.concat(written, PortAddresses.allocated(service).stream())
                .filter(one -> one.addresses().isEmpty() || !one.addresses().stream().allMatch(LOOPBACK::contains))
                .forEach(one -> closed.add(one.port()));
        admitted.values().forEach(closed::removeAll);
        return closed.removeAll(bypassed);
    }

    /** The commands that admit the ports on a machine. */
    public String rules(PortList ports) {
        List<String> ranges = ports.ranges().stream().limit(MOST_RANGES).toList();
        return admitted.keySet().stream().map(firewall -> firewall.equals("ufw")
                ? ranges.stream().map(range -> "ufw allow " + range.replace('-', ':')).collect(Collectors.joining("; "))
                : "firewall-cmd --permanent --add-port=" + String.join(" --add-port=", ranges)
                        + "; firewall-cmd --reload")
                .collect(Collectors.joining(" # or: "));
    }
}
