package io.osmia.addon.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import io.osmia.api.notification.DeliveryException;
import io.osmia.api.notification.Notification;
import io.osmia.api.notification.Notifier;
import io.osmia.api.notification.Problem;
import io.osmia.api.notification.Receiver;
import io.osmia.tck.NotifierTck;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WebhookNotifierTest extends NotifierTck {

    private static final String ODD = "a\"\\ ```<!channel> {{title}} $1 =?x?=\r\nBcc: b";
    private static final Notification NEWS = new Notification("c1",
            List.of(Problem.critical("tasks-failing", "service", "s1", ODD, ODD)), List.of(), List.of(), List.of());

    private record Request(String path, Headers headers, String body) {}

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private volatile int status = 200;

    WebhookNotifierTest() throws IOException {
        server.createContext("/", call -> {
            requests.add(new Request(call.getRequestURI().getPath(), call.getRequestHeaders(),
                    new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            call.getResponseHeaders().add("Location", "/other");
            call.getResponseHeaders().add("Retry-After", "17");
            call.sendResponseHeaders(status, -1);
            call.close();
        });
        server.start();
    }

    @Override
    protected Notifier open() {
        return new WebhookNotifier();
    }

    @Override
    protected Receiver receiver() {
        return with(Map.of());
    }

    private Receiver with(Map<String, String> options) {
        return new Receiver("ops", "http://me:sesame@127.0.0.1:" + server.getAddress().getPort() + "/sesame", options);
    }

    @Override
    protected String received() {
        return requests.stream().map(Request::body).collect(Collectors.joining());
    }

    @Override
    @AfterEach
    protected void stopReceiver() {
        server.stop(0);
    }

    private Request sent(String option, String value) throws Exception {
        open().deliver(with(Map.of(option, value)), NEWS);
        return requests.getLast();
    }

    private static JsonObject json(Request request) {
        return JsonParser.parseString(request.body()).getAsJsonObject();
    }

    @Test
    void namesAndErrorsStayText() throws Exception {
        assertThat(json(sent("preset", "json")).getAsJsonArray("begun").get(0).getAsJsonObject().get("cause")
                .getAsString()).isEqualTo(ODD);
        assertThat(json(sent("preset", "slack")).get("text").getAsString()).matches("```\n[^`<>]*\n```")
                .contains("&lt;!channel&gt;");
        assertThat(json(sent("template", "\uFEFF{\"m\":\r\n \"{{status}}: {{ text }}\"}")).get("m").getAsString())
                .startsWith("critical: ").contains(ODD.replace("\r\n", "  "));
        Headers ntfy = sent("preset", "ntfy").headers();
        assertThat(ntfy).doesNotContainKey("Bcc");
        assertThat(ntfy.getFirst("Title")).startsWith("Osmia critical: tasks-failing a").doesNotContain("=?");
    }

    @Test
    void sendsHeadersAndTheLoginOfTheUrl() throws Exception {
        assertThat(sent("header.X-key", "k").headers()).containsEntry("X-key", List.of("k"))
                .containsEntry("Authorization", List.of("Basic bWU6c2VzYW1l"));
    }

    @Test
    void aRefusalOrARedirectIsAnErrorWithoutTheToken() {
        for (int refusal : List.of(500, 429, 307)) {
            status = refusal;
            assertThatThrownBy(() -> open().deliver(receiver(), NEWS)).hasMessageContaining("status " + refusal)
                    .hasMessageNotContaining("sesame")
                    .isInstanceOfSatisfying(DeliveryException.class, e -> assertThat(e.retryAfter()).hasSeconds(17));
        }
        assertThat(requests).extracting(Request::path).containsOnly("/sesame");
    }

    @Test
    void aMonitorGetsNoSignOfLifeWithoutALeader() throws Exception {
        open().deliver(with(Map.of("preset", "ping")), new Notification("c1",
                List.of(Problem.critical("no-leader", "cluster", "", "managers", "")), List.of(), List.of(),
                List.of()));
        assertThat(requests).isEmpty();
    }

    @Test
    void objectsToWhatItCannotHonour() {
        Stream.of(Map.of("preset", "fax"), Map.of("template", ""), Map.of("template", "{\"a\": {{text}}}"),
                Map.of("template", "[\"{{.txt}}\"]"),
                Map.of("template", "{}", "preset", "slack"), Map.of("to", "a@b"), Map.of("header.A", "sesame\nB: c"))
                .forEach(options -> assertThat(open().objection(with(options))).get().asString()
                        .doesNotContain("sesame"));
        Stream.of("ftp://127.0.0.1/sesame", "http:///sesame", "http://127.0.0.1/ sesame", "sesame")
                .forEach(url -> assertThat(open().objection(new Receiver("ops", url, Map.of()))).get().asString()
                        .doesNotContain("sesame"));
    }

    @Test
    void aFailureAtTheProxyNamesTheWayAroundIt() {
        Receiver secure = new Receiver("ops", receiver().address().replace("http:", "https:"), Map.of());
        ProxySelector former = ProxySelector.getDefault();
        ProxySelector.setDefault(ProxySelector.of(server.getAddress()));
        status = 403;
        try {
            assertThatThrownBy(() -> open().deliver(secure, NEWS)).hasMessageContaining("add 127.0.0.1 to NO_PROXY")
                    .hasMessageNotContaining("sesame");
        } finally {
            ProxySelector.setDefault(former);
        }
    }
}
