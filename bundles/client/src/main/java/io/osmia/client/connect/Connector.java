package io.osmia.client.connect;

import io.grpc.Channel;

/** Provides the channel to a manager. Code inside a node supplies its own channel instead of opening a connection. */
@FunctionalInterface
public interface Connector {

    /**
     * Opens a channel that is ready for calls.
     *
     * @throws NotReachableException if no manager answers at the address, or the manager does not admit this user
     */
    Channel connect(ManagerAddress place);
}
