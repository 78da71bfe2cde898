package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.gson.JsonObject;
import io.osmia.itests.dashboard.PageSocket.Login;
import io.osmia.itests.harness.Jcmd;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Links, sessions and the guards of the dashboard's port, without a browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DashboardAccessIT {

    private final HttpClient http = HttpClient.newHttpClient();
    private Path dir;
    private Node node;

    @BeforeAll
    void start(@TempDir(factory = OnDisk.class) Path folder) throws IOException {
        dir = folder;
        node = new Node(dir.resolve("node")).start();
    }

    @AfterAll
    void stop() throws Exception {
        http.shutdownNow();
        node.close();
    }

    @Test
    @Order(1)
    void nothingIsLoadedBeforeTheFirstLink() throws Exception {
        assertThat(Jcmd.loaders(node.process(), "io.osmia.dashboard.Dashboard")).isZero();
        assertThat(link()).matches("http://127.0.0.1:\\d+/\\?login=[0-9a-f]{32}");
        assertThat(Jcmd.loaders(node.process(), "io.osmia.dashboard.Dashboard")).isOne();
    }

    @Test
    void aLinkOpensOneSessionWhichNeedsCookieAndKey() throws Exception {
        String link = link();
        assertThat(get(http, link).statusCode()).as("a preview does not use it up").isEqualTo(200);
        Login login = Login.at(http, link);
        assertThat(login.setCookie()).endsWith("; Path=/api; HttpOnly; SameSite=Strict");
        assertThatThrownBy(() -> Login.at(http, link)).hasMessageContainingAll("403", "already used",
                "'osmia dashboard'");

        for (Login half : List.of(new Login(http, login.link(), login.setCookie(), "other"),
                new Login(http, login.link(), "a=b", login.key()))) {
            try (PageSocket page = new PageSocket(half)) {
                assertThat(page.awaitClose()).startsWith("4401 You are not signed in");
            }
        }
        try (PageSocket page = new PageSocket(login); PageSocket other = new PageSocket(login)) {
            assertThat(page.next(0)).hasToString("{\"user\":{\"name\":\"administrator\",\"role\":\"operator\"}}");
            other.next(0);
            login.signOut();
            assertThat(page.awaitClose()).startsWith("4401 The session has ended");
            assertThat(other.awaitClose()).startsWith("4401 The session has ended");
        }
    }

    @Test
    void filesAreCompressedCachedAndLimitedByThePolicy() throws Exception {
        String hooks = URI.create(link()).resolve("/lib/preact/hooks.module.js").toString();
        HttpResponse<String> first = get(http, hooks, "Accept-Encoding", "gzip");
        assertThat(first.headers().firstValue("Content-Encoding")).contains("gzip");
        assertThat(first.headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "script-src 'self';", "frame-ancestors 'none'")
                .doesNotContain("unsafe");
        assertThat(get(http, hooks, "If-None-Match", first.headers().firstValue("ETag").orElseThrow()).statusCode())
                .isEqualTo(304);
        for (String path : List.of("/none.js", "/../web/api.js", "/%2e%2e/web/api.js", "/lib", "/lib/preact.d.ts")) {
            assertThat(status(path, "Host: localhost")).as(path).isEqualTo(404);
        }
    }

    @Test
    void foreignHostsAndOriginsAreRefused() throws Exception {
        String upgrade = "\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAA";
        assertThat(status("/", "Host: localhost:9000")).as("a forwarded port").isEqualTo(200);
        assertThat(status("/", "Host: [::1]:9000")).isEqualTo(200);
        assertThat(status("/api", "Host: localhost:9000\r\nOrigin: http://localhost:9000" + upgrade)).isEqualTo(101);
        assertThat(status("/api", "Host: localhost")).isEqualTo(400);
        for (String headers : List.of("Host: other.example", "Host: localhost.other.example", "Accept: */*",
                "Host: localhost:9000\r\nOrigin: http://localhost:9001", "Host: localhost\r\nOrigin: null",
                "Host: localhost\r\nOrigin: https://other.example")) {
            assertThat(status("/api", headers + upgrade)).as(headers).isEqualTo(403);
        }
    }

    @Test
    void badCallsEndAloneAndThoseOfNodesAreNotOffered() throws Exception {
        try (PageSocket page = new PageSocket(Login.at(http, link()))) {
            assertThat(code(page.call("ManagerState/Backup", "{}"))).isEqualTo("UNIMPLEMENTED");
            assertThat(code(page.call("Dashboards/CreateLink", "{}"))).isEqualTo("PERMISSION_DENIED");
            assertThat(code(page.call("Control/GetService", "{\"colour\":1}"))).isEqualTo("INVALID_ARGUMENT");
            assertThat(code(page.call("Control/GetService", "{\"serviceId\":\"x\"}"))).isEqualTo("NOT_FOUND");
            assertThat(code(page.call("Overviews/WatchTasks", "{}"))).isEqualTo("INVALID_ARGUMENT");
            assertThat(code(page.call("Overviews/WatchTasks", "{\"nodeId\":\"x\",\"limit\":4000000000}")))
                    .isEqualTo("INVALID_ARGUMENT");
            page.send("[");
            assertThat(page.awaitClose()).startsWith("1007");
        }
    }

    @Test
    void aSessionHasTheRightsAndTheAuditRecordOfItsCertificateUntilItIsRevoked() throws Exception {
        String create = "{\"spec\":{\"annotations\":{\"name\":\"by-page\"},\"data\":\"eA==\"}}";
        Login vera = Login.at(http, Links.of(node, dir, "vera", "viewer"));
        try (PageSocket viewer = new PageSocket(vera);
                PageSocket operator = new PageSocket(Login.at(http, Links.of(node, dir, "olaf", "operator")))) {
            assertThat(viewer.next(0)).hasToString("{\"user\":{\"name\":\"vera\",\"role\":\"viewer\"}}");
            assertThat(code(viewer.call("Control/CreateSecret", create))).isEqualTo("PERMISSION_DENIED");
            assertThat(viewer.call("Control/ListClusters", "{}").toString()).contains("rootCa")
                    .doesNotContain("SWMTKN");
            int created = operator.open("Control/CreateSecret", create);
            operator.next(created);
            assertThat(code(operator.next(created))).isEqualTo("OK");
            assertThat(operator.call("Control/ListSecrets", "{}").toString()).contains("by-page")
                    .doesNotContain("eA==");
            int summary = viewer.open("Overviews/WatchSummary", "{}");
            assertThat(viewer.next(summary).has("message")).isTrue();
            assertThat(node.cli("audit").lines())
                    .anyMatch(line -> line.matches(".*vera +dashboard .*CreateSecret.*PERMISSION_DENIED.*"))
                    .anyMatch(line -> line.matches(".*olaf +dashboard .*CreateSecret.*OK.*"))
                    .noneMatch(line -> line.contains("WatchSummary"));

            assertThat(node.cli("cluster", "certificate", "--revoke", "vera").code()).isZero();

            assertThat(viewer.awaitClose()).startsWith("4401 The session has ended");
            assertThat(operator.call("Control/ListSecrets", "{}").has("message")).isTrue();
        }
        try (PageSocket again = new PageSocket(vera)) {
            assertThat(again.awaitClose()).startsWith("4401 You are not signed in");
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void theNetworkGetsTheDashboardWithTlsOnly() throws Exception {
        int port = Ports.free();
        node.terminate();
        node.flag("--listen-dashboard", "127.0.0.1:" + port, "--dashboard-names", "localhost").start();
        try (HttpClient trusting = HttpClient.newBuilder().sslContext(trustingTheCluster()).build()) {
            assertThat(get(trusting, "https://127.0.0.1:" + port).statusCode()).as("before any link").isEqualTo(200);
            String link = link();
            assertThat(link).startsWith("https://localhost:" + port + "/?login=");
            assertThatThrownBy(() -> get(http, "http://localhost:" + port)).isInstanceOf(IOException.class);
            assertThat(get(trusting, link, "Origin", "http://localhost:" + port).statusCode()).isEqualTo(403);
            Login login = Login.at(trusting, link);
            assertThat(login.setCookie()).endsWith("; Secure");
            try (PageSocket page = new PageSocket(login)) {
                assertThat(page.call("Overviews/WatchSummary", "{}").toString()).contains("\"nodes\":1");
            }
        }
    }

    private SSLContext trustingTheCluster() throws Exception {
        KeyStore roots = KeyStore.getInstance("PKCS12");
        roots.load(null, null);
        try (InputStream root = Files.newInputStream(node.stateDir().resolve("certificates/swarm-root-ca.crt"))) {
            roots.setCertificateEntry("root", CertificateFactory.getInstance("X.509").generateCertificate(root));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(roots);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private String link() {
        return Links.of(node);
    }

    private static String code(JsonObject frame) {
        return frame.has("code") ? frame.get("code").getAsString() : frame.toString();
    }

    private static HttpResponse<String> get(HttpClient client, String url, String... header) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).timeout(Node.SOON);
        return client.send((header.length == 0 ? request : request.headers(header)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Java's HTTP client does not send other values of {@code Host}. */
    private int status(String path, String headers) throws IOException {
        URI dashboard = URI.create(link());
        try (Socket socket = new Socket(dashboard.getHost(), dashboard.getPort())) {
            socket.getOutputStream().write(
                    ("GET " + path + " HTTP/1.1\r\n" + headers + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            return Integer.parseInt(
                    new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII).substring(9));
        }
    }
}
