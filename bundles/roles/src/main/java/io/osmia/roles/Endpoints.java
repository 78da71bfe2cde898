package io.osmia.roles;

import io.grpc.ManagedChannel;

/** The addresses of the listeners. Registered as a service once they accept connections. */
public interface Endpoints {

    /** Address (host:port) at which other nodes reach the remote API. */
    String remoteAddress();

    /** Address (host:port) at which this node reaches its own remote API. */
    String selfAddress();

    /**
     * Opens an in-process channel to this manager's API; the caller shuts it down. Its calls are treated like those on
     * the local socket.
     */
    ManagedChannel openHere();

    AuditTrail audit();
}
