package io.osmia.model;

import io.osmia.wire.swarmkit.NodeDescription;
import java.time.Duration;

/** A node's request for the time to restart (rule 6.5.4). As a part of the node's description it also reaches the next leader. */
public final class NodeRestart {

    public static final String LABEL = "osmia.restarting";

    /** Added to the time after which a silent node is DOWN. */
    public static final Duration TIME = Duration.ofMinutes(2);

    private NodeRestart() {}

    public static boolean isAnnounced(NodeDescription description) {
        return description.getEngine().containsLabels(LABEL);
    }
}
