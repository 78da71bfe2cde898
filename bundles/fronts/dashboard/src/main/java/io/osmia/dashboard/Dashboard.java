package io.osmia.dashboard;

import com.google.gson.Gson;
import io.grpc.ManagedChannel;
import io.osmia.http.HttpException;
import io.osmia.http.HttpExchange;
import io.osmia.http.server.Exchange;
import io.osmia.roles.ApiUser;
import io.osmia.roles.Clock;
import io.osmia.transport.Endpoints;
import io.osmia.transport.memory.MemoryShare;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers the requests of browsers. The files are public; the cluster's state is only available through a session's WebSocket. */
final class Dashboard {

    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Referrer-Policy", "same-origin",
            "X-Content-Type-Options", "nosniff");

    /** In bytes. */
    private static final int LONGEST_TOKEN = 100;

    private final Endpoints endpoints;
    private final Sessions sessions;
    private final IssuerLogin issuers;
    private final StackResults results = new StackResults();
    private final WebFiles files = new WebFiles(System.getProperty("osmia.dashboard.files", ""));

    Dashboard(Endpoints endpoints, Clock clock) {
        this.endpoints = endpoints;
        this.issuers = new IssuerLogin(endpoints);
        this.sessions = new Sessions(clock::now);
    }

    /** The path and query of a new link, which opens a session of this user. */
    String link(ApiUser user) {
        return "/?login=" + sessions.link(user);
    }

    void handle(BrowserRequest request) throws IOException {
        Exchange exchange = request.exchange();
        HEADERS.forEach(exchange::setHeader);
        switch (exchange.method() + " " + exchange.path()) {
            case "POST /api/login" -> login(exchange, request.secure());
            case "POST /api/issuer", "POST /api/issuer/code", "POST /api/issuer/session" -> respond(exchange,
                    issuers.answer(exchange, exchange.clientAddress(),
                            user -> handOver(sessions.open(user, browser(exchange)), exchange, request.secure())));
            case "POST /api/logout" -> {
                sessions.signOut(browser(exchange));
                respond(exchange, Map.of());
            }
            case "GET /api" -> connect(exchange);
            default -> files.send(exchange);
        }
    }

    /** The page posts the token, so a program that only fetches the link, such as a chat's preview, does not use it up. */
    private void login(HttpExchange exchange, boolean secure) throws IOException {
        String token = new String(exchange.body().readNBytes(LONGEST_TOKEN), StandardCharsets.US_ASCII);
        Session session = sessions.open(token, browser(exchange)).orElseThrow(() -> new HttpException(
                403, "This link was already used, or is older than a minute. Run 'osmia dashboard' to get a new one."));
        respond(exchange, handOver(session, exchange, secure));
    }

    /** See {@link Session#browser}. */
    private static String browser(HttpExchange exchange) {
        return exchange.header("Osmia-Browser").filter(secret -> secret.length() <= LONGEST_TOKEN).orElse("");
    }

    /** Sets the cookie of a new session, and returns the answer with its key. */
    private static Map<String, ?> handOver(Session session, HttpExchange exchange, boolean secure) {
        exchange.setHeader("Set-Cookie", cookieName(exchange) + "=" + session.cookie()
                + "; Path=/api; HttpOnly; SameSite=Strict" + (secure ? "; Secure" : ""));
        return Map.of("key", session.key());
    }

    private static void respond(HttpExchange exchange, Map<String, ?> answer) throws IOException {
        exchange.setHeader("Cache-Control", "no-store");
        exchange.respond(200, "application/json", new Gson().toJson(answer).getBytes(StandardCharsets.UTF_8));
    }

    /** A page cannot read why an upgrade is refused, so a missing session is told by the closing of the socket. */
    private void connect(Exchange exchange) throws IOException {
        String key = exchange.query().getOrDefault("key", List.of("")).getFirst();
        Optional<Session> session =
                cookies(exchange).flatMap(cookie -> sessions.find(cookie, key).stream()).findFirst();
        MemoryShare share = session.map(Session::role).map(MemoryShare::of).orElse(MemoryShare.ANONYMOUS);
        try (WebSocket socket = new WebSocket(exchange, share)) {
            if (session.isEmpty()) {
                socket.close(Bridge.SESSION_ENDED,
                        "You are not signed in. Run 'osmia dashboard' to get a sign-in link.");
                return;
            }
            ApiUser user = session.get().userAt(exchange.clientAddress());
            ManagedChannel api = endpoints.openAs(user);
            try {
                new Bridge(socket, api, () -> endpoints.openAs(user), session.get(), sessions, results).run();
            } finally {
                api.shutdownNow();
            }
        }
    }

    private static Stream<String> cookies(HttpExchange exchange) {
        String prefix = cookieName(exchange) + "=";
        return Stream.of(exchange.header("Cookie").orElse("").split("; *", -1))
                .filter(cookie -> cookie.startsWith(prefix))
                .map(cookie -> cookie.substring(prefix.length()));
    }

    /** The name has the port, because the dashboards of one host share their cookies. */
    private static String cookieName(HttpExchange exchange) {
        return "osmia-session-" + exchange.header("Host").orElse("").replaceFirst("^.*?(?::(\\d+))?$", "$1");
    }
}
