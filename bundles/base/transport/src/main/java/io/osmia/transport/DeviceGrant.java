package io.osmia.transport;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.osmia.api.ProxyAdvice;
import io.osmia.wire.osmia.TrustedIssuer;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The requests of the device authorization grant (RFC 8628), by which a person confirms a login at an issuer. */
public final class DeviceGrant implements AutoCloseable {

    public static final String USUAL_SCOPE = "openid profile email";

    private static final Duration TIME_LIMIT = Duration.ofSeconds(30);
    private static final int USUAL_INTERVAL = 5;
    private static final int LARGEST_ANSWER = 1 << 20;

    /** The person confirms the user code on the page. The times are in seconds. */
    public record Code(String page, String userCode, String deviceCode, int interval, int lifetime) {}

    /**
     * @param token empty while the person has not confirmed
     * @param slower seconds to add to the interval
     */
    public record Poll(String token, int slower) {}

    /** The issuer refuses or does not answer. The message is for the user. */
    public static final class IssuerException extends Exception {

        private static final long serialVersionUID = 1L;

        IssuerException(TrustedIssuer issuer, String what) {
            super("the issuer " + issuer.getUrl() + " " + what);
        }
    }

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpsProxy.of(System.getenv())).build();
    private final TrustedIssuer issuer;

    public DeviceGrant(TrustedIssuer issuer) {
        this.issuer = issuer;
    }

    public Code begin(String scope) throws IssuerException, InterruptedException {
        JsonObject code = post("device_authorization_endpoint", Map.of("scope", scope));
        // Google has the second name.
        String page = required(code, Stream.of("verification_uri_complete", "verification_url")
                .filter(key -> text(code, key).isPresent()).findFirst().orElse("verification_uri"));
        try {
            return new Code(IssuerUrls.safe(page).toString(), required(code, "user_code"),
                    required(code, "device_code"),
                    Math.max(1, text(code, "interval").map(Integer::parseInt).orElse(USUAL_INTERVAL)),
                    Integer.parseInt(required(code, "expires_in")));
        } catch (IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    public Poll poll(String deviceCode) throws IssuerException, InterruptedException {
        JsonObject answer = post("token_endpoint",
                Map.of("grant_type", "urn:ietf:params:oauth:grant-type:device_code", "device_code", deviceCode));
        return switch (text(answer, "error").orElse("")) {
            case "authorization_pending" -> new Poll("", 0);
            case "slow_down" -> new Poll("", USUAL_INTERVAL);
            default -> new Poll(required(answer, "id_token"), 0);
        };
    }

    private JsonObject post(String endpoint, Map<String, String> fields) throws IssuerException, InterruptedException {
        try {
            JsonObject endpoints = send(HttpRequest.newBuilder(IssuerUrls.discovery(issuer.getUrl())));
            return send(form(required(endpoints, endpoint), fields));
        } catch (IOException | JsonParseException | IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    private HttpRequest.Builder form(String url, Map<String, String> fields) {
        return HttpRequest.newBuilder(IssuerUrls.safe(url))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(
                        Stream.concat(fields.entrySet().stream(),
                                Stream.of(Map.entry("client_id", issuer.getAudience()),
                                        Map.entry("client_secret", issuer.getClientSecret())))
                                .filter(field -> !field.getValue().isEmpty())
                                .map(field -> field.getKey() + "="
                                        + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                                .collect(Collectors.joining("&"))));
    }

    private JsonObject send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        HttpResponse<String> answer =
                http.send(request.header("Accept", "application/json").timeout(TIME_LIMIT).build(),
                        HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), LARGEST_ANSWER));
        if (!answer.body().strip().startsWith("{")) {
            throw new IOException(answer.uri() + " answers " + answer.statusCode() + " without JSON");
        }
        return JsonParser.parseString(answer.body()).getAsJsonObject();
    }

    private static Optional<String> text(JsonObject answer, String key) {
        return answer.get(key) instanceof JsonPrimitive value ? Optional.of(value.getAsString()) : Optional.empty();
    }

    private String required(JsonObject answer, String key) throws IssuerException {
        return text(answer, key).orElseThrow(() -> new IssuerException(issuer,
                text(answer, "error_description").or(() -> text(answer, "error")).map(error -> "refuses: " + error)
                        .orElse("gives no " + key)));
    }

    private IssuerException unusable(Exception cause) {
        return new IssuerException(issuer,
                "cannot be used: " + Objects.requireNonNullElse(cause.getMessage(), "it does not answer")
                        + (cause instanceof IOException ? ProxyAdvice.of(issuer.getUrl()) : ""));
    }

    @Override
    public void close() {
        http.close();
    }
}
