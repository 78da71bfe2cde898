package io.osmia.listener.http;

import io.osmia.roles.ApiUser;
import io.osmia.roles.memory.MemoryShare;
import java.io.IOException;

/**
 * The pages of the dashboard. It is a delayed component; the listener gets the service for the first link or request, and
 * passes on no request with a foreign {@code Host} or {@code Origin}.
 */
public interface DashboardFront {

    /** The client of one request. */
    interface Browser {

        /** host:port */
        String address();

        /** Whether the connection has TLS. */
        boolean isSecure();

        /**
         * Answers the request by switching to the WebSocket protocol.
         *
         * @param share takes the messages that the client sends
         * @throws HttpException if the request does not ask for that
         */
        WebSocket upgrade(MemoryShare share) throws IOException;
    }

    /** The path and query of a new link, which opens a session of this user. */
    String link(ApiUser user);

    /** As {@link HttpFront#handle}; the exchange has no channel to the API. */
    void handle(HttpExchange exchange, Browser browser) throws IOException, InterruptedException;
}
