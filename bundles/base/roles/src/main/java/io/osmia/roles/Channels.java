package io.osmia.roles;

import io.grpc.ManagedChannel;

/**
 * Opens connections to the remote API of other nodes, with this node's certificate. The server has to present a
 * certificate of this cluster. A renewed certificate is used from the next handshake on.
 */
public interface Channels {

    /**
     * A new channel; the caller shuts it down.
     *
     * @param address host:port
     * @param serverName {@link Credentials#MANAGER_NAME} or {@link Credentials#CA_NAME}
     */
    ManagedChannel open(String address, String serverName);

    /** Like {@link #open}, for calls without heartbeats of their own: the connection is pinged, and replaced if it is dead (rule 8.11.1). */
    default ManagedChannel openWatched(String address, String serverName) {
        return open(address, serverName);
    }
}
