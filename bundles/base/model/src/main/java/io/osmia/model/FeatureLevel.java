package io.osmia.model;

import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.Node;

/**
 * The number by which nodes of different builds are compared (rule 8.9.1). It grows with each release that has a feature which
 * older nodes would ignore or reject; the version of the bundles need not.
 */
public final class FeatureLevel {

    /** The level of builds that report none. */
    public static final int FIRST = 1;

    /** The level of this build. */
    public static final int CURRENT = 9;

    /** The engine label with the level of a node. */
    public static final String LABEL = "osmia.feature-level";

    private FeatureLevel() {}

    /** Whether the node has reported a lower level. False for a node that has not described itself yet. */
    public static boolean isBelow(Node node, int level) {
        EngineDescription engine = node.getDescription().getEngine();
        return !engine.getEngineVersion().isEmpty() && of(engine) < level;
    }

    public static int of(Node node) {
        return of(node.getDescription().getEngine());
    }

    private static int of(EngineDescription engine) {
        try {
            return engine.containsLabels(LABEL) ? Integer.parseInt(engine.getLabelsOrThrow(LABEL)) : FIRST;
        } catch (NumberFormatException e) {
            return FIRST;
        }
    }

    /** Version and level of a node, for users. A node of other software, such as a Docker Engine, has a version only. */
    public static String describe(Node node) {
        EngineDescription engine = node.getDescription().getEngine();
        return isOsmia(node) ? engine.getEngineVersion() + " (level " + of(engine) + ")" : engine.getEngineVersion();
    }

    public static boolean isOsmia(Node node) {
        return node.getDescription().getEngine().getLabelsMap().keySet().stream()
                .anyMatch(label -> label.startsWith("osmia."));
    }
}
