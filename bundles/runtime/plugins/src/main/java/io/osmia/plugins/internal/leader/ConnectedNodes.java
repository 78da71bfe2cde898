package io.osmia.plugins.internal.leader;

import io.grpc.Status;
import io.grpc.StatusException;

/** The nodes with an open order stream. */
@FunctionalInterface
interface ConnectedNodes {

    /**
     * Finds a node by its id; waits briefly for a node that is still connecting.
     *
     * @throws StatusException when the node is not connected, or this manager is no longer the leader
     */
    ConnectedNode find(String nodeId) throws StatusException;

    /** The status of all calls that end because this manager has lost the leadership. */
    static Status leadershipLost() {
        return Status.UNAVAILABLE
                .withDescription(
                        "this manager is no longer the leader; check with 'osmia plugin ls --all', then try again");
    }
}
