package io.osmia.transport;

import io.grpc.ManagedChannel;
import io.osmia.roles.ApiUser;
import io.osmia.roles.AuditTrail;
import io.osmia.transport.memory.MemoryShare;
import java.util.function.Consumer;

/** The addresses of the listeners. Registered as a service once they accept connections. */
public interface Endpoints {

    /**
     * Address (host:port) of the remote API by the flags, or else a guess. Other nodes use the address in {@code Membership}, which
     * can be that of another interface.
     */
    String remoteAddress();

    /**
     * Sets the one listener for nodes that open a session or join. It gets the latest arrival at once, and each later one before the
     * call is served.
     */
    void onArrival(Consumer<NodeArrival> listener);

    /** Replaces the connection to the leader, and ends its calls. */
    void reconnect();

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
