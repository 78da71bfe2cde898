package io.osmia.model;

import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.Node;

/** Tells Osmia's nodes from stock workers, such as Docker Engines in swarm mode. A node without a description is neither. */
public final class NodeSoftware {

    private NodeSoftware() {}

    /** An Osmia node lists its executors, or states in a label that it has none. */
    public static boolean isOsmia(Node node) {
        EngineDescription engine = node.getDescription().getEngine();
        return engine.getLabelsMap().keySet().stream().anyMatch(label -> label.startsWith("osmia."))
                || engine.getPluginsList().stream().anyMatch(plugin -> plugin.getType().equals(ExecutorClaims.TYPE));
    }

    /** Whether the node runs SwarmKit's agent, which has none of Osmia's calls and features (rule 8.9.3). */
    public static boolean isStock(Node node) {
        return !version(node).isEmpty() && !isOsmia(node);
    }

    /** The version of Osmia, or of the stock engine. */
    public static String version(Node node) {
        return node.getDescription().getEngine().getEngineVersion();
    }

    /** The message for something that a stock worker cannot do. */
    public static String needsOsmia(String subject) {
        return subject + " needs an Osmia node";
    }

    /** The same with the stock worker that was asked. */
    public static String needsOsmia(String subject, Node stock) {
        return needsOsmia(subject) + ", and " + stock.getDescription().getHostname()
                + " runs Docker's swarm mode, version " + version(stock);
    }
}
