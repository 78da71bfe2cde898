package io.osmia.addon.alerts;

import io.osmia.api.notification.DeliveryException;
import io.osmia.api.notification.Receiver;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The parts that both notifiers need for an exchange with a server. */
final class Exchanges {

    static final Duration TIME_LIMIT = Duration.ofSeconds(10);

    interface Exchange {
        void run() throws IOException, GeneralSecurityException, DeliveryException, InterruptedException;
    }

    private Exchanges() {}

    /** @throws IllegalArgumentException with a message that does not repeat the address */
    static URI url(Receiver receiver, String scheme) {
        URI url;
        try {
            url = new URI(receiver.address());
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("the address is not a URL: " + e.getReason());
        }
        if (!String.valueOf(url.getScheme()).matches(scheme + "s?") || url.getHost() == null
                || url.getPort() > 65_535) {
            throw new IllegalArgumentException(
                    "the address has to begin with " + scheme + "://HOST or " + scheme + "s://HOST");
        }
        return url;
    }

    /** @param options a pattern for the known options */
    static Optional<String> objection(Receiver receiver, String options, Runnable preparation) {
        try {
            preparation.run();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        return receiver.options().keySet().stream().filter(option -> !option.matches(options)).findFirst()
                .map(option -> "the option " + option + " does not apply to this kind of address");
    }

    /** Limits the whole exchange, also against a server that sends a byte now and then: an interrupt closes the sockets of a virtual thread. */
    static void within(Duration limit, String host, Exchange exchange) throws DeliveryException, InterruptedException {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            exchange.run();
            return true;
        });
        Thread.ofVirtual().name("alert-delivery").start(task);
        try {
            task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new DeliveryException(host + " has not answered within " + limit.toSeconds() + " s");
        } catch (ExecutionException e) {
            throw switch (e.getCause()) {
                case DeliveryException refusal -> refusal;
                case ConnectException _,UnknownHostException _ ->
                    new DeliveryException("cannot connect to " + host + "; check its name and the port");
                case null, default ->
                    new DeliveryException("the request to " + host + " failed: " + e.getCause());
            };
        } finally {
            task.cancel(true);
        }
    }
}
