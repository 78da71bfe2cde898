package io.osmia.addon.alerts;

import io.osmia.api.ProxyAdvice;
import io.osmia.api.notification.DeliveryException;
import io.osmia.api.notification.Notification;
import io.osmia.api.notification.Notifier;
import io.osmia.api.notification.Receiver;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.osgi.service.component.annotations.Component;

/** Posts each notification to a URL. Its options are {@code preset}, {@code template} and {@code header.NAME}. */
@Component
public final class WebhookNotifier implements Notifier {

    static final List<String> PRESETS = List.of("json", "slack", "ntfy", "alertmanager", "ping");
    static final String HEADER = "header.";

    private static final Set<String> OUTAGES = Set.of("no-leader", "leader-stalled");
    private static final Notification SAMPLE = new Notification("", List.of(), List.of(), List.of(), List.of());

    @Override
    public String name() {
        return "webhook";
    }

    @Override
    public boolean needsAddress() {
        return true;
    }

    @Override
    public Optional<String> objection(Receiver receiver) {
        if (receiver.options().keySet().containsAll(Set.of("preset", "template"))) {
            return Optional.of("choose a preset or a template, not both");
        }
        return Exchanges.objection(receiver, "preset|template|header\\..*", () -> request(receiver, SAMPLE));
    }

    @Override
    public void deliver(Receiver receiver, Notification notification) throws DeliveryException, InterruptedException {
        // A monitor takes each request as a sign of life, so it gets none from a manager without a working leader.
        if (preset(receiver).equals("ping")
                && notification.begun().stream().anyMatch(problem -> OUTAGES.contains(problem.code()))) {
            return;
        }
        HttpRequest request = request(receiver, notification);
        HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        String server = request.uri().getHost() + ProxyAdvice.of(request.uri().toString());
        try {
            Exchanges.within(Exchanges.TIME_LIMIT, server, () -> {
                HttpResponse<InputStream> response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
                response.body().close(); // It may be endless, or repeat a token.
                check(response);
            });
        } finally {
            client.shutdownNow();
        }
    }

    private static void check(HttpResponse<?> response) throws DeliveryException {
        int status = response.statusCode();
        if (status / 100 != 2) {
            throw new DeliveryException(response.uri().getHost() + " answers with status " + status
                    + (status / 100 == 3 ? "; redirects are not followed, so use the final URL" : "")
                    + (status == 407 ? ProxyAdvice.of(response.uri().toString()) : ""),
                    response.headers().firstValue("Retry-After").map(WebhookNotifier::pause).orElse(Duration.ZERO));
        }
    }

    private static Duration pause(String retryAfter) {
        try {
            return retryAfter.matches("\\d{1,9}") ? Duration.ofSeconds(Long.parseLong(retryAfter))
                    : Duration.between(Instant.now(),
                            DateTimeFormatter.RFC_1123_DATE_TIME.parse(retryAfter, Instant::from));
        } catch (DateTimeParseException unreadable) {
            return Duration.ZERO;
        }
    }

    private static String preset(Receiver receiver) {
        return receiver.options().getOrDefault("preset", "json");
    }

    private static HttpRequest request(Receiver receiver, Notification news) {
        URI url = Exchanges.url(receiver, "http");
        HttpRequest.Builder request = HttpRequest.newBuilder(url).setHeader("Content-Type", "application/json");
        String template = receiver.options().get("template");
        String body = switch (preset(receiver)) {
            case "json" -> template == null ? JsonBodies.plain(news) : JsonBodies.filled(template, news);
            case "slack" -> JsonBodies.slack(news);
            case "ping" -> "{}";
            case "ntfy" -> {
                Wording wording = new Wording(news);
                request.setHeader("Content-Type", "text/plain; charset=utf-8").setHeader("Title", wording.title())
                        .setHeader("Priority", wording.status().equals("critical") ? "high" : "default");
                yield wording.shortText();
            }
            case "alertmanager" -> {
                request.uri(url.getPath().matches("/?") ? url.resolve("/api/v2/alerts") : url);
                yield JsonBodies.alertmanager(news, Instant.now());
            }
            default ->
                throw new IllegalArgumentException(
                        "there is no preset " + preset(receiver) + "; valid presets: " + PRESETS);
        };
        if (url.getUserInfo() != null) {
            request.setHeader("Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(url.getUserInfo().getBytes(StandardCharsets.UTF_8)));
        }
        receiver.options().forEach((option, value) -> {
            if (option.startsWith(HEADER)) {
                setHeader(request, option.substring(HEADER.length()), value);
            }
        });
        return request.POST(HttpRequest.BodyPublishers.ofString(body)).build();
    }

    private static void setHeader(HttpRequest.Builder request, String name, String value) {
        try {
            request.setHeader(name, value);
        } catch (IllegalArgumentException repeatsTheValue) {
            throw new IllegalArgumentException("the header " + name + " cannot be set, or not to this value");
        }
    }
}
