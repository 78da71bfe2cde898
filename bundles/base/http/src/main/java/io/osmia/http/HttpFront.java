package io.osmia.http;

import java.io.IOException;

/**
 * Answers HTTP requests. A front is a delayed component with a name, such as
 * {@code @Component(property = HttpFront.DOCKER)}; the listener gets the service at the first request.
 */
public interface HttpFront {

    /** Service property of the Docker Engine API. It is asked on managers and on workers. */
    String DOCKER = "osmia.front=docker";

    /**
     * Answers one request, on a virtual thread that may block. The thread is interrupted when the client disconnects or
     * the listener stops.
     *
     * <p>If this throws before the answer has begun, the client gets {@code {"message":"..."}} with the status of an
     * {@link HttpException}, else with 500. If it throws later, the connection is closed, so that the client can tell
     * that the answer is incomplete.
     */
    void handle(HttpExchange exchange) throws IOException, InterruptedException;
}
