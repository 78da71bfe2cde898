package io.osmia.model;

import io.osmia.wire.swarmkit.Node;
import java.util.Optional;

/** The running number of a release, by which nodes are compared (rule 8.9.1). A patch release keeps the number. */
public final class FeatureLevel {

    /** The level of this build. */
    public static final int CURRENT = 9;

    /** The version of {@link #CURRENT}, without the number of the patch. */
    public static final String RELEASE = "2.0";

    /** The same for the level before it. */
    public static final String PREVIOUS_RELEASE = "1.3";

    /** The engine label with the level of a node. */
    public static final String LABEL = "osmia.feature-level";

    /** The level of the first builds, which report none. */
    private static final int FIRST = 1;

    private FeatureLevel() {}

    /** The level that a node has last reported. It has no meaning unless the node {@linkplain NodeSoftware#isOsmia runs Osmia}. */
    public static int of(Node node) {
        try {
            return Integer.parseInt(node.getDescription().getEngine().getLabelsOrDefault(LABEL, ""));
        } catch (NumberFormatException e) {
            return FIRST;
        }
    }

    /** Whether a node of this level works with this build. The next release counts too: the leader is upgraded last. */
    public static boolean isCompatible(int level) {
        return Math.abs(level - CURRENT) <= 1;
    }

    /** Why a leader of this build refuses the node (rule 8.9.4). */
    public static Optional<String> refusal(Node node) {
        return NodeSoftware.isOsmia(node) && !NodeSoftware.version(node).isEmpty() ? refusal(node, of(node))
                : Optional.empty();
    }

    /** The same for a node that has sent its level, and perhaps no description yet. */
    public static Optional<String> refusal(Node node, int level) {
        if (isCompatible(level)) {
            return Optional.empty();
        }
        boolean isOlder = level < CURRENT;
        String version = NodeSoftware.isOsmia(node) && of(node) == Math.max(level, FIRST) ? NodeSoftware.version(node)
                : isOlder ? "older than " + PREVIOUS_RELEASE : "newer than the next release";
        String name =
                node.getDescription().getHostname().isEmpty() ? node.getId() : node.getDescription().getHostname();
        return Optional.of("node " + name + " runs Osmia " + version + ", which does not work with the leader's "
                + RELEASE + "; " + (isOlder ? "upgrade the node to " + RELEASE + ", which keeps its state"
                        : "upgrade the managers first, one release at a time"));
    }
}
