package io.osmia.http;

import java.io.IOException;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/**
 * Passes each request to the front that is installed at that moment. A reference of a component would activate the front
 * when the node starts.
 */
public record DockerFront(BundleContext bundle) implements HttpFront {

    @Override
    public void handle(HttpExchange exchange) throws IOException, InterruptedException {
        installed().handle(exchange);
    }

    /** The service is never released, which keeps its component active between requests. */
    private HttpFront installed() throws HttpException {
        try {
            for (ServiceReference<HttpFront> found : bundle.getServiceReferences(HttpFront.class, "(" + DOCKER + ")")) {
                HttpFront front = bundle.getService(found);
                if (front != null) {
                    return front;
                }
            }
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException(e);
        }
        throw new HttpException(503,
                "the bundle docker-api is not active on this node; try again, unless the node runs without it");
    }
}
