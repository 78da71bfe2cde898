package io.osmia.model;

import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;

/** The status of a node that has fallen silent together with many others, and is not yet DOWN (rule 6.5.5). */
public final class MassSilence {

    public static final String MESSAGE = "silent together with many other nodes";

    private MassSilence() {}

    public static boolean includes(Node node) {
        return node.getStatus().getState() == NodeStatus.State.UNKNOWN && node.getStatus().getMessage().equals(MESSAGE);
    }
}
