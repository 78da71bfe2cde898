package io.osmia.model;

import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeDescription;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A machine that presents the certificate of a node: the node's own, or a clone (rule 6.4.7).
 *
 * @param instance empty for SwarmKit's agents
 * @param address as the leader sees it, without a port
 */
public record NodeMachine(String instance, String address, String hostname) {

    /** The engine label in which an agent tells its instance. */
    public static final String INSTANCE = "osmia.instance";

    /** The label of a node's spec with the address of a clone that may replace the original. */
    public static final String SUCCESSOR = "osmia.successor";

    /** The engine label in which the leader stores the clones. */
    private static final String CLONES = "osmia.clones";

    private static final int LONGEST_WORD = 255;

    public static NodeMachine of(NodeDescription description, String address) {
        return new NodeMachine(word(description.getEngine().getLabelsOrDefault(INSTANCE, "")), word(address),
                word(description.getHostname()));
    }

    /** The machine that had the node's last session. */
    public static NodeMachine of(Node node) {
        return of(node.getDescription(), node.getStatus().getAddr());
    }

    /** Keeps the separators of the label out of an agent's text. */
    private static String word(String text) {
        return text.substring(0, Math.min(text.length(), LONGEST_WORD)).replace(',', '_').replace('/', '_');
    }

    public static List<NodeMachine> clones(Node node) {
        return Stream.of(node.getDescription().getEngine().getLabelsOrDefault(CLONES, "").split(",", -1))
                .map(clone -> clone.split("/", -1))
                .filter(words -> words.length == 3)
                .map(words -> new NodeMachine(words[0], words[1], words[2]))
                .toList();
    }

    public static Node withClones(Node node, List<NodeMachine> clones) {
        if (clones.equals(clones(node))) {
            return node;
        }
        Node.Builder changed = node.toBuilder();
        EngineDescription.Builder engine = changed.getDescriptionBuilder().getEngineBuilder().removeLabels(CLONES);
        if (!clones.isEmpty()) {
            engine.putLabels(CLONES, clones.stream()
                    .map(clone -> String.join("/", clone.instance, clone.address, clone.hostname))
                    .collect(Collectors.joining(",")));
        }
        return changed.build();
    }

    /** Whether both are the same machine. A machine that has rebooted in between may count as another one. */
    public boolean is(NodeMachine other) {
        return (instance.isEmpty() || other.instance.isEmpty())
                ? address.equals(other.address) && hostname.equals(other.hostname)
                : instance.equals(other.instance);
    }

    @Override
    public String toString() {
        return hostname + " at " + address;
    }
}
