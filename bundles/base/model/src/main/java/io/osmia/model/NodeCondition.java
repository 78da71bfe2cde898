package io.osmia.model;

import io.osmia.wire.swarmkit.Node;
import java.util.HashMap;
import java.util.Map;

/**
 * What is wrong with a node's machine. The leader stores each condition as an engine label with a text for users. The node does not
 * describe them itself, because a new description needs a new session, which a manager with a full disk refuses.
 */
public enum NodeCondition {
    DISK_LOW("osmia.condition.disk-low"),
    /** The node gets no new tasks. */
    DISK_FULL("osmia.condition.disk-full"),
    /** The node gets no new tasks. */
    DISK_STALLED("osmia.condition.disk-stalled"),
    /** The node gets no new tasks, and starts none. */
    DISK_UNWRITABLE("osmia.condition.disk-unwritable"),
    /** Tasks of networks avoid the node. The leader finds this from the reports of several nodes; the others are measured. */
    CUT_OFF("osmia.condition.cut-off"),
    LOOP_FAILING("osmia.condition.loop-failing"),
    DEGRADED("osmia.condition.degraded"),
    /** The other conditions are out of date. */
    UNMEASURED("osmia.condition.unmeasured"),
    MEMORY_LOW("osmia.condition.memory-low"),
    /** The text has the ids of the heaviest tasks. */
    PRESSURE("osmia.condition.pressure"),
    CLOCK_OFF("osmia.condition.clock-off");

    private final String label;

    NodeCondition(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    public boolean holds(Node node) {
        return node.getDescription().getEngine().containsLabels(label);
    }

    public static boolean hasUnusableDisk(Node node) {
        return DISK_FULL.holds(node) || DISK_STALLED.holds(node) || DISK_UNWRITABLE.holds(node);
    }

    /** The node with the measured conditions among these labels. */
    public static Node measured(Node node, Map<String, String> labels) {
        return CUT_OFF.in(set(node, labels), CUT_OFF.holds(node));
    }

    /** The node with or without this condition, which gets no text. */
    public Node in(Node node, boolean holds) {
        Map<String, String> labels = new HashMap<>(node.getDescription().getEngine().getLabelsMap());
        labels.compute(label, (_, _) -> holds ? "" : null);
        return set(node, labels);
    }

    /** The node with exactly the conditions among these labels; without any if it is a stock worker, which would not end them. */
    public static Node set(Node node, Map<String, String> labels) {
        Node.Builder changed = node.toBuilder();
        for (NodeCondition condition : values()) {
            if (labels.get(condition.label) instanceof String text && !NodeSoftware.isStock(node)) {
                changed.getDescriptionBuilder().getEngineBuilder().putLabels(condition.label, text);
            } else if (condition.holds(node)) {
                changed.getDescriptionBuilder().getEngineBuilder().removeLabels(condition.label);
            }
        }
        return changed.build();
    }
}
