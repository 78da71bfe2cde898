package io.osmia.control.internal.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import io.osmia.engines.PrivateRegistry;
import io.osmia.engines.RegistryImages;
import io.osmia.model.ImageReference;
import io.osmia.model.RegistryAuth;
import io.osmia.wire.osmia.ResolveImageResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule 1.7.9, with Debian's registry, and with scripted servers for responses that this registry never gives. */
@Timeout(120)
class RegistryClientTest {

    private static final RegistryAuth ANNA = new RegistryAuth(PrivateRegistry.USER, PrivateRegistry.PASSWORD, "");
    private static final RegistryAuth WRONG = new RegistryAuth(PrivateRegistry.USER, "wrong", "");
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final byte[] LAYER = new byte[0];

    @TempDir
    private Path dir;

    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    private RegistryClient client() {
        return new RegistryClient(Set.of(), List.of(dir.resolve("certs.d")), Duration.ofMinutes(1));
    }

    private ResolveImageResponse resolve(String image, RegistryAuth auth) throws RegistryException {
        return client().resolve(ImageReference.parse(image).orElseThrow(), auth);
    }

    private static List<String> platforms(ResolveImageResponse image) {
        return image.getPlatformsList().stream().map(one -> one.getOs() + "/" + one.getArchitecture()).toList();
    }

    @Test
    void aPasswordGivesTheDigestAndThePlatforms() throws Exception {
        try (PrivateRegistry registry = PrivateRegistry.withPassword(dir)) {
            String app = registry.address() + "/team/app";
            String first = registry.images().push("team/app", LAYER, "1");
            assertThat(resolve(app, ANNA).getDigest()).isEqualTo(first);

            String second = registry.images()
                    .pushIndex("team/app", "linux/amd64", "linux/arm64", "linux/arm", "unknown/unknown");
            assertThat(resolve(app + ":latest", ANNA).getDigest()).isEqualTo(second);
            assertThat(platforms(resolve(app, ANNA))).containsExactly("linux/amd64", "linux/arm64", "linux/");
            assertThat(platforms(resolve(app + ":latest@" + first, ANNA)))
                    .containsExactly("linux/" + RegistryImages.architecture());

            assertThatThrownBy(() -> resolve(app, WRONG)).hasMessageEndingWith("denies access with these credentials");
            assertThatThrownBy(() -> resolve(app, RegistryAuth.NONE)).hasMessageEndingWith("without credentials");
            assertThatThrownBy(() -> resolve(app + ":2", ANNA))
                    .hasMessageEndingWith("does not have /v2/team/app/manifests/2");
        }
    }

    @Test
    void aTokenIsFetchedWithAPasswordAnIdentityTokenOrNothing() throws Exception {
        SelfSigned issuer = SelfSigned.create();
        try (TokenServer tokens = new TokenServer(issuer);
                PrivateRegistry registry =
                        PrivateRegistry.withTokens(dir, tokens.realm(),
                                issuer.writeCertificate(dir.resolve("issuer")))) {
            String app = registry.address() + "/app";
            String digest = registry.images().push("app", LAYER, "1");
            registry.images().push("public", LAYER, "1");

            assertThat(resolve(app, ANNA).getDigest()).isEqualTo(digest);
            assertThat(resolve(app, new RegistryAuth("", "", TokenServer.IDENTITY_TOKEN)).getDigest())
                    .isEqualTo(digest);
            assertThat(resolve(registry.address() + "/public", RegistryAuth.NONE).getDigest()).isEqualTo(digest);
            assertThatThrownBy(() -> resolve(app, RegistryAuth.NONE)).hasMessageEndingWith("without credentials");

            client().verify(registry.address(), ANNA);
            assertThatThrownBy(() -> client().verify(registry.address(), WRONG))
                    .isInstanceOfSatisfying(RegistryException.class, e -> assertThat(e.denied()).isTrue());
        }
    }

    @Test
    void theCertificateOfARegistryHasToBeInItsFolder() throws Exception {
        SelfSigned own = SelfSigned.create();
        try (PrivateRegistry registry =
                PrivateRegistry.withTls(dir, own.writeCertificate(dir.resolve("crt")),
                        own.writeKey(dir.resolve("key")))) {
            String digest = registry.images().push("app", LAYER, "1");
            assertThatThrownBy(() -> resolve(registry.address() + "/app", ANNA))
                    .hasMessageContaining("fails the TLS handshake");

            own.writeCertificate(
                    Files.createDirectories(dir.resolve("certs.d/" + registry.address())).resolve("ca.crt"));
            assertThat(resolve(registry.address() + "/app", ANNA).getDigest()).isEqualTo(digest);
        }
    }

    @Test
    void aSilentRegistryIsGivenUp() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, LOOPBACK)) {
            RegistryClient impatient = new RegistryClient(Set.of(), List.of(), Duration.ofMillis(200));
            assertThatThrownBy(() -> impatient.verify("127.0.0.1:" + silent.getLocalPort(), ANNA))
                    .hasMessageEndingWith("does not answer in time");
        }
    }

    @Test
    void aRedirectToAnotherServerCarriesNoPassword() throws Exception {
        List<Boolean> authorized = new CopyOnWriteArrayList<>();
        String storage = serve(exchange -> {
            authorized.add(exchange.getRequestHeaders().containsKey("Authorization"));
            send(exchange, 200, "{\"schemaVersion\": 2, \"manifests\": []}");
        });
        String registry = serve(exchange -> {
            exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"test\"");
            exchange.getResponseHeaders().add("Location", "http://" + storage + "/manifest");
            send(exchange, exchange.getRequestHeaders().containsKey("Authorization") ? 307 : 401, "{}");
        });
        assertThat(resolve(registry + "/app", ANNA).getDigest()).startsWith("sha256:");
        assertThat(authorized).containsExactly(false);
    }

    @Test
    void whatIsNoManifestGivesNoDigest() throws Exception {
        assertThatThrownBy(() -> resolve(serve(exchange -> send(exchange, 200, "<html>")) + "/app", ANNA))
                .hasMessageEndingWith("is not a JSON object");
        assertThatThrownBy(
                () -> resolve(serve(exchange -> send(exchange, 200, "{\"schemaVersion\": 1}")) + "/app", ANNA))
                .hasMessageEndingWith("does not have schema version 2");
        assertThatThrownBy(() -> resolve(serve(exchange -> send(exchange, 429, "{}")) + "/app", ANNA))
                .hasMessageEndingWith("answers with status 429");
    }

    private String serve(HttpHandler handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0, "/", handler);
        servers.add(server);
        server.start();
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    @Test
    void newerTagsHaveTheSameFormAndComeFromAllPages() throws Exception {
        String registry = serve(exchange -> {
            boolean last = "last=x".equals(exchange.getRequestURI().getQuery());
            if (!last) {
                exchange.getResponseHeaders().add("Link", "</v2/app/tags/list?last=x>; rel=\"next\"");
            }
            send(exchange, 200, last ? "{tags: ['v1.2.9-slim', 'v1.3.0-slim', 'v10.0.0-slim', 'v2.0.0-slim', {}]}"
                    : "{tags: ['v1.2.10-slim', 'v1.2.11', '1.2.12-slim', 'v1.4-slim', 'v1.2.13-rc1-slim', 'v0.9.9-slim',"
                            + " 'v2026.1.1-slim', 'v1.2.99999999999999999999-slim', 'latest']}");
        });

        assertThat(client().newerTags(ImageReference.parse(registry + "/app:v1.2.3-slim").orElseThrow(), ANNA))
                .extracting("patch", "minor", "major").containsExactly("v1.2.10-slim", "v1.3.0-slim", "v10.0.0-slim");
    }

    @ParameterizedTest
    @CsvSource({"17.2, true", "17.2-trixie, true", "1.3, true", "1.30, false", "1.30-alpine, false", "17, false",
        "1.30.1, false", "latest, false"})
    void aTagOfTwoNumbersHasNoPatchesUnlessAnotherTagAddsAThird(String tag, boolean withoutPatches) throws Exception {
        String registry = serve(exchange -> send(exchange, 200,
                "{tags: ['1.30', '1.30.1', '1.30.1-alpine', '17', '17.2', '17.2-alpine3.21', '17.6', 'latest']}"));

        assertThat(client().newerTags(ImageReference.parse(registry + "/app:" + tag).orElseThrow(), ANNA)
                .getWithoutPatches())
                .isEqualTo(withoutPatches);
    }

    @Test
    void anEndlessListOfTagsIsGivenUp() throws Exception {
        String registry =
                serve(HttpHandlers.of(200, Headers.of("Link", "<?last=x>; rel=next", "Connection", "close"), "{}"));

        assertThatThrownBy(() -> client().newerTags(ImageReference.parse(registry + "/app:1").orElseThrow(), ANNA))
                .hasMessageEndingWith("has more than 1000 pages of tags");
    }

    @Test
    void eachPageOfTagsHasItsOwnTimeLimit() throws Exception {
        Duration timeout = Duration.ofSeconds(6);
        AtomicInteger pages = new AtomicInteger();
        String registry = serve(exchange -> {
            if (pages.incrementAndGet() < 200) {
                exchange.getResponseHeaders().add("Link", "<?last=x>; rel=next");
            }
            LockSupport.parkNanos(timeout.toNanos() / 180); // the registry's latency
            exchange.getResponseHeaders().add("Connection", "close");
            send(exchange, 200, "{tags: ['1.0." + pages.get() + "']}");
        });

        assertThat(new RegistryClient(Set.of(), List.of(), timeout)
                .newerTags(ImageReference.parse(registry + "/app:1.0.0").orElseThrow(), ANNA).getPatch())
                .isEqualTo("1.0.200");
    }

    @Test
    void anUnchangedManifestIsFetchedOnce() throws Exception {
        List<String> methods = new CopyOnWriteArrayList<>();
        AtomicReference<String> digest = new AtomicReference<>("");
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0, "/v2/app", exchange -> {
            methods.add(exchange.getRequestMethod());
            HttpHandlers
                    .of(200, Headers.of("Docker-Content-Digest", digest.get()),
                            "{\"schemaVersion\": 2, \"manifests\": []}")
                    .handle(exchange);
        });
        servers.add(server);
        server.start();
        RegistryClient client = client();
        ImageReference image =
                ImageReference.parse("127.0.0.1:" + server.getAddress().getPort() + "/app").orElseThrow();

        digest.set(client.resolve(image, RegistryAuth.NONE).getDigest());
        assertThat(client.resolve(image, RegistryAuth.NONE).getDigest()).isEqualTo(digest.getAndSet("sha256:moved"));
        client.resolve(image, RegistryAuth.NONE);

        assertThat(methods).containsExactly("GET", "HEAD", "HEAD", "GET");
    }
}
