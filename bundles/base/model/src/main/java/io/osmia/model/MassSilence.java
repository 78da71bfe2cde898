package io.osmia.model;

import io.osmia.wire.UndeclaredField;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;

/** The status of a node that has fallen silent together with many others, and is not yet DOWN (rule 6.5.5). */
public final class MassSilence {

    public static final String MESSAGE = "stopped sending heartbeats together with many other nodes";

    private MassSilence() {}

    /** Sets or removes the mark, after the status has got its message. */
    public static void mark(NodeStatus.Builder status, boolean silent) {
        status.setUnknownFields(
                UndeclaredField.MASS_SILENCE.mark(status.getUnknownFields(), status.getMessage(), silent));
    }

    public static boolean includes(Node node) {
        NodeStatus status = node.getStatus();
        return status.getState() == NodeStatus.State.UNKNOWN
                && UndeclaredField.MASS_SILENCE.marks(status.getUnknownFields(), status.getMessage());
    }
}
