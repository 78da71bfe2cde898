package io.osmia.listener.http.internal;

import io.grpc.ManagedChannel;
import java.io.IOException;
import java.util.Optional;

/** What a socket offers: who answers its requests, and as which caller. */
public interface Entrance {

    /** See {@link io.osmia.listener.http.HttpFront#handle}. */
    void handle(Exchange exchange) throws IOException, InterruptedException;

    /** Opens the channel of one request; empty if the cluster's API cannot be reached from here. */
    Optional<ManagedChannel> openApi();
}
