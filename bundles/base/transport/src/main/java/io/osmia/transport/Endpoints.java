package io.osmia.transport;

import io.grpc.ManagedChannel;
import io.osmia.roles.ApiUser;
import io.osmia.roles.AuditTrail;
import io.osmia.transport.memory.MemoryShare;

/** The addresses of the listeners. Registered as a service once they accept connections. */
public interface Endpoints {

    /** Address (host:port) at which other nodes reach the remote API. */
    String remoteAddress();

    /** Address (host:port) at which this node reaches its own remote API. */
    String selfAddress();

    /**
     * Opens an in-process channel to this manager's API. Its calls are authorized, limited, redacted, forwarded to the
     * leader and audited as calls of this user. Opening is cheap; shut the channel down when the user has left.
     */
    ManagedChannel openAs(ApiUser user);

    /** Opens a channel for the node's own calls, with the rights of the control socket. */
    default ManagedChannel openHere() {
        return openAs(ApiUser.LOCAL);
    }

    /** The part of the memory budget for this user's present rights, which end with a revocation. */
    MemoryShare shareOf(ApiUser user);

    AuditTrail audit();
}
