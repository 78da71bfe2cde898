package io.osmia.store;

import io.osmia.model.Subnet;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeDescription;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** How the packets of networks pass between the nodes of a cluster (rule 5.5.1). */
public enum Underlay {

    /** There is only one node. */
    NONE,
    /** By VXLAN, unless a network is encrypted itself. */
    PLAIN,
    WIREGUARD;

    public static Underlay of(View view) {
        boolean isAsked = isAsked(view);
        if (view.count(Table.NODES) > 1) {
            return isAsked ? WIREGUARD : PLAIN;
        }
        // A single node needs no tunnel, but its VXLAN needs an address of its machine.
        return isAsked && view.find(Table.NODES, By.ALL).stream().anyMatch(Underlay::needsTunnel) ? WIREGUARD : NONE;
    }

    private static boolean needsTunnel(Node node) {
        return !isDirect(node) && node.getDescription().getEngine().containsLabels(NetworkLabels.KEY);
    }

    /** Whether the cluster knows the node by an IPv4 address of its machine, as plain VXLAN requires. True in case of doubt. */
    public static boolean isDirect(Node node) {
        String address = node.getStatus().getAddr();
        if (address.contains(":")) {
            return false;
        }
        Map<String, String> labels = node.getDescription().getEngine().getLabelsMap();
        String interfaces = labels.getOrDefault(NetworkLabels.INTERFACES, "");
        if (interfaces.isEmpty() || address.startsWith("127.") || ("," + interfaces).contains("," + address + ":")) {
            return true;
        }
        // The label leaves out the bridges of engines, and lags behind a change of address.
        return Subnet.address(address).stream().allMatch(
                number -> Stream.of(labels.getOrDefault(NetworkLabels.ROUTES, "").split(",", -1))
                        .flatMap(route -> Subnet.parse(route).stream()).anyMatch(route -> route.contains(number)));
    }

    /** Why a second node would take the networks from the tasks of the first one. */
    public static Optional<String> objectionToSecondNode(View view) {
        if (view.count(Table.NODES) != 1 || !isAsked(view)
                || view.find(Table.TASKS, By.ALL).stream().allMatch(task -> task.getNetworksCount() == 0)) {
            return Optional.empty();
        }
        NodeDescription first = view.find(Table.NODES, By.ALL).getFirst().getDescription();
        return Optional.ofNullable(first.getEngine().getLabelsMap().get(NetworkLabels.KEY_OFF))
                .map(why -> "with a second node the cluster uses WireGuard, which would disconnect the tasks of "
                        + first.getHostname() + " ("
                        + why
                        + "); correct that there, or run 'osmia cluster update --wireguard=false', and join again");
    }

    private static boolean isAsked(View view) {
        return view.find(Table.CLUSTERS, By.ALL).stream().map(Cluster::getSpec).anyMatch(NetworkUse::asksForWireGuard);
    }
}
