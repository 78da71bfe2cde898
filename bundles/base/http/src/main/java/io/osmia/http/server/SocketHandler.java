package io.osmia.http.server;

import io.grpc.Channel;
import io.osmia.transport.memory.MemoryShare;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Answers the requests on one socket, and decides which caller they count as. */
public interface SocketHandler {

    /**
     * The client of a connection.
     *
     * @param chain its verified certificates; empty without mutual TLS
     * @param address host:port; empty on a unix socket
     */
    record Peer(List<X509Certificate> chain, String address) {}

    /** See {@link io.osmia.http.HttpFront#handle}. */
    void handle(Exchange exchange) throws IOException, InterruptedException;

    /**
     * The channel of one request; empty if the cluster's API cannot be reached from here. A {@link io.grpc.ManagedChannel}
     * is shut down after the request.
     */
    Optional<Channel> openApi(Peer peer);

    /** The part of the node's memory that the requests of this client use. */
    default MemoryShare share(Peer peer) {
        return MemoryShare.OPERATORS;
    }

    /** Time to answer a client that has ended its output, as {@code nc} does after the request. */
    default Duration linger() {
        return Duration.ofSeconds(2);
    }
}
