package io.osmia.control.internal.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import com.google.gson.JsonObject;
import io.osmia.api.ProxyAdvice;
import io.osmia.model.RegistryAuth;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Requests to one registry, authorized by a password or a token as the registry demands. */
final class RegistrySession {

    private static final String HTTP = "http";
    private static final String AUTHORIZATION = "Authorization";
    private static final int OK = 200;
    private static final Pattern NEXT_PAGE = Pattern.compile("<[^<>?]*+\\?([^<>]*+)>[^<]*?rel=\"?next");

    private final RegistryHttp http;
    private final URI api;
    private final RegistryAuth auth;
    private String authorization = "";

    private RegistrySession(RegistryHttp http, URI api, RegistryAuth auth) {
        this.http = http;
        this.api = api;
        this.auth = auth;
    }

    /**
     * @param server with the scheme https
     * @param plain whether the registry may be used without TLS
     * @param scope what a token has to allow; empty for nothing
     */
    static RegistrySession open(RegistryHttp http, URI server, boolean plain, RegistryAuth auth, String scope)
            throws RegistryException {
        HttpResponse<byte[]> greeting = plain ? greetPlain(http, server) : greet(http, server);
        // Only the scheme of a redirect is used, so that the password goes to no other server.
        URI api = URI.create(greeting.uri().getScheme() + "://" + server.getAuthority() + "/v2/");
        RegistrySession session = new RegistrySession(http, api, auth);
        session.authorize(greeting.headers().firstValue("WWW-Authenticate").orElse(""), scope);
        return session;
    }

    private static HttpResponse<byte[]> greet(RegistryHttp http, URI server) throws RegistryException {
        return http.send(HttpRequest.newBuilder(server.resolve("/v2/")));
    }

    /** A server with TLS answers a plain request with status 400, or closes the connection. */
    private static HttpResponse<byte[]> greetPlain(RegistryHttp http, URI server) throws RegistryException {
        HttpResponse<byte[]> greeting;
        try {
            greeting = greet(http, URI.create(HTTP + "://" + server.getAuthority()));
        } catch (RegistryException noPlainHttp) {
            return greet(http, server);
        }
        return greeting.statusCode() == 400 ? greet(http, server) : greeting;
    }

    private void authorize(String challenge, String scope) throws RegistryException {
        if (challenge.toLowerCase(Locale.ROOT).startsWith("bearer ")) {
            authorization = "Bearer " + token(challenge, scope);
        } else if (!challenge.isEmpty()) {
            authorization = basic();
        }
    }

    private String basic() {
        return auth.password().isEmpty()
                ? ""
                : "Basic " + Base64.getEncoder()
                        .encodeToString((auth.username() + ":" + auth.password()).getBytes(UTF_8));
    }

    private String token(String challenge, String scope) throws RegistryException {
        String realm = parameter(challenge, "realm");
        if (!realm.startsWith("https://") && !(realm.startsWith("http://") && api.getScheme().equals(HTTP))) {
            throw new RegistryException(api.getAuthority() + " asks for a login at a token server without TLS, which"
                    + " is refused: '" + realm + "'");
        }
        String query = "service=" + URLEncoder.encode(parameter(challenge, "service"), UTF_8)
                + (scope.isEmpty() ? "" : "&scope=" + URLEncoder.encode(scope, UTF_8));
        HttpRequest.Builder request = auth.identityToken().isEmpty()
                ? request(URI.create(realm + (realm.contains("?") ? "&" : "?") + query), basic())
                : request(URI.create(realm), "")
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(query + "&grant_type=refresh_token&client_id=osmia&refresh_token="
                                + URLEncoder.encode(auth.identityToken(), UTF_8)));
        JsonObject answer = Json.object(body(request), "the token of " + api.getAuthority());
        return answer.has("token") ? Json.text(answer, "token") : Json.text(answer, "access_token");
    }

    private static String parameter(String challenge, String name) {
        Matcher value = Pattern.compile("(?i)[ ,]" + name + "=(?:\"([^\"]*)\"|([^, ]*))").matcher(challenge);
        return !value.find() ? "" : value.group(1) != null ? value.group(1) : value.group(2);
    }

    /** @param path below {@code /v2/} */
    byte[] get(String path, String accept) throws RegistryException {
        return body(request(URI.create(api + path), authorization).header("Accept", accept));
    }

    /** @param nextQuery asks for the next page; empty after the last one */
    record Page(JsonObject content, String nextQuery) {}

    /** Only the query of the link to the next page is used, so that the credentials go to no other server. */
    Page page(String path) throws RegistryException {
        http.renewDeadline(); // a list can have hundreds of pages
        HttpResponse<byte[]> response = http.send(request(URI.create(api + path), authorization));
        Matcher next = NEXT_PAGE.matcher(String.join(",", response.headers().allValues("Link")));
        return new Page(Json.object(body(response), "a list of " + api.getAuthority()),
                next.find() ? next.group(1) : "");
    }

    /** Empty if the registry does not tell it, or denies access. */
    String digest(String path, String accept) throws RegistryException {
        HttpResponse<byte[]> response =
                http.send(request(URI.create(api + path), authorization).header("Accept", accept).HEAD());
        if (response.statusCode() == 429 || response.statusCode() > 501) { // a GET would only add to the overload
            throw new RegistryException(api.getAuthority() + " answers with status " + response.statusCode());
        }
        return response.statusCode() == OK ? response.headers().firstValue("Docker-Content-Digest").orElse("") : "";
    }

    private static HttpRequest.Builder request(URI uri, String authorization) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri);
        return authorization.isEmpty() ? request : request.header(AUTHORIZATION, authorization);
    }

    private byte[] body(HttpRequest.Builder request) throws RegistryException {
        return body(http.send(request));
    }

    private byte[] body(HttpResponse<byte[]> response) throws RegistryException {
        String server = api.getAuthority();
        return switch (response.statusCode()) {
            case OK -> response.body();
            case 401, 403 -> throw new RegistryException(
                    server + " denies access " + (auth.equals(RegistryAuth.NONE) ? "without" : "with these")
                            + " credentials",
                    response.statusCode());
            case 404 -> throw new RegistryException(server + " does not have " + response.uri().getPath(), 404);
            case 407 -> throw new RegistryException(
                    server + " is behind a proxy that asks for a password" + ProxyAdvice.of(response.uri().toString()));
            default -> throw new RegistryException(server + " answers with status " + response.statusCode());
        };
    }
}
