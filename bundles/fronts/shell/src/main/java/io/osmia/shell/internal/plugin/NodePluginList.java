package io.osmia.shell.internal.plugin;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The plugins of one node.
 *
 * @param plugins all plugins, including inactive ones
 * @param away why the node could not be asked; empty if it answered
 */
record NodePluginList(Node node, List<Plugin> plugins, String away) {

    /** Concurrent calls; well below a manager's limit for one client. */
    private static final int AT_ONCE = 128;

    NodePluginList {
        plugins = List.copyOf(plugins);
    }

    static List<NodePluginList> of(NodeConnection session, List<Node> nodes) {
        List<NodePluginList> seen = new ArrayList<>();
        for (int from = 0; from < nodes.size(); from += AT_ONCE) {
            seen.addAll(atOnce(session, nodes.subList(from, Math.min(nodes.size(), from + AT_ONCE))));
        }
        return seen;
    }

    private static List<NodePluginList> atOnce(NodeConnection session, List<Node> nodes) {
        NodeOrders orders = new NodeOrders(session);
        List<CompletableFuture<List<Plugin>>> answers = new ArrayList<>();
        for (Node node : nodes) {
            answers.add(orders.list(node.getId()));
        }
        List<NodePluginList> seen = new ArrayList<>();
        for (int at = 0; at < nodes.size(); at++) {
            seen.add(seen(nodes.get(at), answers.get(at)));
        }
        return seen;
    }

    private static NodePluginList seen(Node node, CompletableFuture<List<Plugin>> answer) {
        try {
            return new NodePluginList(node, Upload.join(answer), "");
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                    || e.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
                throw e; // these errors concern the leader or the caller, not the node
            }
            return new NodePluginList(node, List.of(), why(node, e));
        }
    }

    private static String why(Node node, StatusRuntimeException e) {
        NodeStatus.State state = node.getStatus().getState();
        String text = Failure.of(e).getMessage();
        return state == NodeStatus.State.READY ? text : "it is " + state + "; " + text;
    }

    String id() {
        return node.getId();
    }

    String name() {
        return NodeName.of(node);
    }

    /** The bundle name of a plugin, from the first node that has it; the given name if no node has it. */
    static String symbolicName(List<NodePluginList> nodes, String plugin) {
        return nodes.stream()
                .flatMap(node -> node.active(plugin).stream())
                .map(Plugin::getSymbolicName)
                .findFirst()
                .orElse(plugin);
    }

    /** The active plugin with this name or bundle name. */
    Optional<Plugin> active(String plugin) {
        return plugins.stream()
                .filter(one -> one.getState().equals("active"))
                .filter(one -> one.getName().equals(plugin) || one.getSymbolicName().equals(plugin))
                .findFirst();
    }

    /** Whether the jar with this digest is active. */
    boolean has(String digest) {
        return plugins.stream().anyMatch(one -> one.getState().equals("active") && one.getDigest().equals(digest));
    }
}
