package io.osmia.plugins.internal.leader;

import io.grpc.Status;
import io.grpc.StatusException;

/** The nodes that take orders. */
@FunctionalInterface
interface ConnectedNodes {

    /**
     * Finds a node by its id; may take a moment.
     *
     * @throws StatusException when it is away, or when this manager does not lead any more
     */
    ConnectedNode find(String nodeId) throws StatusException;

    /** The status of all calls that end because this manager has lost the leadership. */
    static Status leadershipLost() {
        return Status.UNAVAILABLE
                .withDescription("this manager does not lead any more; look what was done, then try again");
    }
}
