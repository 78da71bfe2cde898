package io.osmia.shell.internal.plugin;

import io.osmia.client.NodeName;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** {@code --node} and {@code --all}, which select nodes instead of the connected node. */
final class NodeChoice {

    @Option(names = "--node", paramLabel = "NODE", description = "A node of the cluster, by name, ID or ID prefix, instead of the connected node. Repeatable.")
    private List<String> given = new ArrayList<>();

    @Option(names = "--all", description = "All nodes of the cluster.")
    private boolean all;

    /** Whether a flag selects nodes. */
    boolean isMade() {
        return all || !given.isEmpty();
    }

    boolean isAll() {
        return all;
    }

    /** The selected nodes, sorted by name. */
    List<Node> nodes(NodeConnection session) {
        if (all && !given.isEmpty()) {
            throw Failure.usage("give either --all or --node");
        }
        Map<String, Node> chosen = new TreeMap<>();
        if (all) {
            session.control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                    .filter(node -> !isOther(node))
                    .forEach(node -> chosen.put(node.getId(), node));
        }
        for (String word : given) {
            Node node = session.node(word);
            chosen.put(node.getId(), node);
        }
        return chosen.values().stream()
                .sorted(Comparator.comparing(NodeName::of).thenComparing(Node::getId))
                .toList();
    }

    /** Whether the node runs a Docker Engine instead of Osmia: it has an engine version and lists no executor. */
    private static boolean isOther(Node node) {
        EngineDescription engine = node.getDescription().getEngine();
        boolean names = Stream.concat(
                engine.getPluginsList().stream().map(plugin -> plugin.getType() + "."),
                engine.getLabelsMap().keySet().stream())
                .anyMatch(name -> name.startsWith("Executor.") || name.startsWith("osmia.executor."));
        return !engine.getEngineVersion().isEmpty() && !names;
    }
}
