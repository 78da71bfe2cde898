package io.osmia.control.internal.registry;

import io.osmia.api.ProxyAdvice;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** HTTP requests with a common deadline, and a limit for the size of responses. */
final class RegistryHttp implements AutoCloseable {

    /** The size of manifests that registries must accept, in bytes. */
    private static final int LARGEST_BODY = 4 << 20;

    private final HttpClient client;
    private final Duration timeout;
    private long deadline;

    RegistryHttp(SSLContext tls, Duration timeout) {
        // The client drops the header Authorization when a redirect leads to another server.
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NORMAL)
                .connectTimeout(timeout.dividedBy(3))
                .sslContext(tls)
                .build();
        this.timeout = timeout;
        renewDeadline();
    }

    /** Gives the following requests the whole timeout. */
    void renewDeadline() {
        deadline = System.nanoTime() + timeout.toNanos();
    }

    HttpResponse<byte[]> send(HttpRequest.Builder builder) throws RegistryException {
        HttpRequest request = builder.build();
        String server = request.uri().getAuthority();
        String advice = ProxyAdvice.of(request.uri().toString());
        try {
            return client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), LARGEST_BODY))
                    .get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new RegistryException(
                    server + " " + problem(e.getCause() instanceof Throwable cause ? cause : e) + advice);
        } catch (TimeoutException e) {
            throw new RegistryException(server + " does not answer in time" + advice);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RegistryException("the request to " + server + " was interrupted");
        }
    }

    private static String problem(Throwable failure) {
        return switch (failure) {
            case HttpTimeoutException e -> "does not answer in time";
            case ConnectException e -> isUnknownHost(e) ? "is not a known host name" : "cannot be reached";
            case SSLException e -> "fails the TLS handshake (" + e.getMessage() + ")";
            case IOException e -> "sends no valid response (" + e.getMessage() + ")";
            default -> "sends no valid response";
        };
    }

    private static boolean isUnknownHost(Throwable failure) {
        return failure instanceof UnresolvedAddressException
                || (failure.getCause() instanceof Throwable cause && isUnknownHost(cause));
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
