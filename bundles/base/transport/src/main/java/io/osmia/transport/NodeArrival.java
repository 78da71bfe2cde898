package io.osmia.transport;

import io.grpc.Metadata;

/**
 * The way by which an authenticated node has reached this manager. Each part is an IP address.
 *
 * @param source of the connection, as this manager sees it
 * @param local this machine's end of the connection
 * @param dialed differs from the local address behind NAT or a proxy, if the node tells it and has dialed the same port
 */
public record NodeArrival(String source, String local, String dialed) {

    /** The header with the IP address and port that the caller has connected to. Stock engines lack it. */
    public static final Metadata.Key<String> DIALED = Metadata.Key.of("osmia-dialed", Metadata.ASCII_STRING_MARSHALLER);
}
