package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.model.Subnet;
import io.osmia.roles.Membership.Member;
import io.osmia.store.By;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.Underlay;
import io.osmia.store.View;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the nodes whose addresses do not suit the cluster's networks (rules 5.5.1 and 5.5.2). */
final class AddressProblems {

    /** Problem: networks without encryption connect nodes at public addresses. */
    private static final String NETWORK_UNENCRYPTED = "network-unencrypted";
    /** Problem: a node cannot run tasks with overlay networks, because of NAT, or because it lacks IPv4 or WireGuard. */
    private static final String NODE_WITHOUT_NETWORKS = "node-without-networks";

    private static final String WIREGUARD = "osmia cluster update --wireguard";
    private static final int MOST_NAMES = 5;

    private AddressProblems() {}

    static List<Problem> find(View view, List<Member> managers) {
        List<Node> nodes = view.find(Table.NODES, By.ALL).stream()
                .filter(node -> node.getStatus().getState() != NodeStatus.State.DOWN
                        && labels(node).containsKey(NetworkLabels.ROUTES))
                .map(node -> atAdvertisedAddress(node, managers))
                .toList();
        return switch (Underlay.of(view)) {
            case NONE -> List.of();
            case PLAIN -> withoutTunnel(view, nodes);
            case WIREGUARD -> nodes.stream().filter(node -> !labels(node).containsKey(NetworkLabels.KEY))
                    .map(AddressProblems::withoutKey).toList();
        };
    }

    /** Networks use the address that a manager advertises, also while its agent has a session from another one. */
    private static Node atAdvertisedAddress(Node node, List<Member> managers) {
        return managers.stream().filter(manager -> manager.nodeId().equals(node.getId()))
                .map(manager -> manager.address().replaceFirst(":[0-9]+$", ""))
                .filter(host -> Subnet.address(host).orElse(0) != 0)
                .findFirst()
                .map(host -> node.toBuilder().setStatus(node.getStatus().toBuilder().setAddr(host)).build())
                .orElse(node);
    }

    private static List<Problem> withoutTunnel(View view, List<Node> nodes) {
        if (nodes.stream().allMatch(node -> Underlay.isDirect(node) && !isPublic(node))) {
            return List.of();
        }
        Map<String, List<Node>> networks = plainNetworks(view, nodes);
        List<Problem> problems = new ArrayList<>();
        if (!networks.isEmpty()) {
            nodes.stream().filter(node -> !Underlay.isDirect(node)).forEach(node -> problems.add(indirect(node)));
        }
        Set<String> exposed = new TreeSet<>();
        for (List<Node> members : networks.values()) {
            List<Node> connected = members.stream().filter(Underlay::isDirect).toList();
            if (connected.size() > 1) {
                connected.stream().filter(AddressProblems::isPublic)
                        .forEach(node -> exposed.add(Texts.name(node) + " (" + node.getStatus().getAddr() + ")"));
            }
        }
        if (!exposed.isEmpty()) {
            problems.add(unencrypted(exposed));
        }
        return problems;
    }

    /** The nodes of each unencrypted network in use, by its id. All nodes are in the ingress network, also while it is unused. */
    private static Map<String, List<Node>> plainNetworks(View view, List<Node> nodes) {
        boolean published =
                view.find(Table.SERVICES, By.ALL).stream().anyMatch(service -> NetworkUse.publishes(service.getSpec()));
        Map<String, List<Node>> members = new HashMap<>();
        for (Node node : nodes) {
            for (NetworkAttachment attachment : node.getAttachmentsList()) {
                if (view.get(Table.NETWORKS, attachment.getNetwork().getId()) instanceof Network network
                        && !NetworkUse.isEncrypted(network) && (published || !NetworkUse.isIngress(network))) {
                    members.computeIfAbsent(network.getId(), _ -> new ArrayList<>()).add(node);
                }
            }
        }
        return members;
    }

    private static Problem unencrypted(Set<String> nodes) {
        return Problem.warning(NETWORK_UNENCRYPTED, "cluster", "", "networks",
                "Unencrypted traffic of tasks uses the public addresses of "
                        + nodes.stream().limit(MOST_NAMES).collect(Collectors.joining(", "))
                        + (nodes.size() > MOST_NAMES ? ", and others." : "."))
                .next("Restart each manager with its private address in --advertise-remote-api, and then each worker with"
                        + " a private --join-addr. Or encrypt all traffic with this command.", WIREGUARD);
    }

    private static Problem indirect(Node node) {
        return Problem.warning(NODE_WITHOUT_NETWORKS, "node", node.getId(), Texts.name(node),
                "The node gets no tasks with unencrypted networks or published ports: the cluster knows it as "
                        + node.getStatus().getAddr() + ", which is not an IPv4 address of its machine.")
                .next("Behind NAT or with only IPv6, nodes need WireGuard.", WIREGUARD);
    }

    private static Problem withoutKey(Node node) {
        return Problem.warning(NODE_WITHOUT_NETWORKS, "node", node.getId(), Texts.name(node),
                "The node gets no tasks with networks, and its published ports reach no other node, because it cannot use WireGuard: "
                        + labels(node).getOrDefault(NetworkLabels.KEY_OFF, "it has no key"))
                .next("Install WireGuard on that machine. On a network that you trust, 'osmia cluster update"
                        + " --wireguard=false' turns the encryption off.", "osmia node doctor");
    }

    private static boolean isPublic(Node node) {
        return Subnet.isPublic(node.getStatus().getAddr());
    }

    private static Map<String, String> labels(Node node) {
        return node.getDescription().getEngine().getLabelsMap();
    }
}
