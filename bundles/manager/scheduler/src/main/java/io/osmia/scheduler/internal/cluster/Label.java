package io.osmia.scheduler.internal.cluster;

import io.osmia.api.NodeFacts;
import io.osmia.wire.swarmkit.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A label of nodes that placements mention, in a constraint or as a preference.
 *
 * @param engine whether it is a label of the engine and not of the node
 * @param name its key
 */
public record Label(boolean engine, String name) {

    private static final String NODE = "node.labels.";
    private static final String ENGINE = "engine.labels.";

    /** The label that a key such as {@code node.labels.zone} refers to; empty for other keys. */
    public static Optional<Label> of(String key) {
        if (begins(key, NODE)) {
            return Optional.of(new Label(false, key.substring(NODE.length())));
        }
        if (begins(key, ENGINE)) {
            return Optional.of(new Label(true, key.substring(ENGINE.length())));
        }
        return Optional.empty();
    }

    private static boolean begins(String key, String prefix) {
        return key.length() > prefix.length() && key.regionMatches(true, 0, prefix, 0, prefix.length());
    }

    /**
     * The labels over whose values a placement spreads tasks, the outermost first (rule 4.4.2); other preferences are left
     * out.
     */
    public static List<Label> preferences(Placement placement) {
        return placement.getPreferencesCount() == 0
                ? List.of()
                : placement.getPreferencesList().stream()
                        .map(preference -> of(preference.getSpread().getSpreadDescriptor()))
                        .flatMap(Optional::stream)
                        .toList();
    }

    /** Its value on a node; empty without the label. */
    public String value(NodeFacts node) {
        Map<String, String> labels = engine ? node.engineLabels() : node.nodeLabels();
        return labels.getOrDefault(name, "");
    }

    /**
     * The values of the labels on a node. A loop, because this runs for each group and a stream is several times
     * slower.
     */
    static List<String> values(Collection<Label> labels, NodeFacts node) {
        List<String> values = new ArrayList<>(labels.size());
        for (Label label : labels) {
            values.add(label.value(node));
        }
        return values;
    }
}
