package io.osmia.addon.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.osmia.api.secrets.SecretProvider;
import io.osmia.api.secrets.SecretRequest;
import io.osmia.tck.SecretProviderTck;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With a scripted server; {@code VaultIT} has a real one. */
class VaultProviderTest extends SecretProviderTck {

    private final HttpServer http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final VaultServer server = new VaultServer("http://127.0.0.1:" + http.getAddress().getPort() + "/", "", "");
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private volatile int status = 200;
    private volatile String body =
            "{'data':{'data':{'pw':'hunter2'}},'auth':{'client_token':'t2','lease_duration':3600}}";

    VaultProviderTest() throws IOException {
        http.createContext("/", exchange -> {
            try (exchange) {
                asked.add(exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("X-Vault-Token"));
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            }
        });
        http.start();
    }

    @AfterEach
    void stop() {
        server.close();
        http.stop(0);
    }

    @Override
    protected SecretProvider open() {
        return new VaultProvider(server, "", "t1\n");
    }

    @Override
    protected SecretRequest available() {
        return new SecretRequest("db", "vault",
                Map.of("path", "a b/c?", "field", "pw", "version", "2", "refresh", "5m"));
    }

    @Test
    void aTokenIsRenewedOnceInALease() throws Exception {
        SecretProvider provider = open();
        assertThat(provider.get(available()).renewal()).contains(Duration.ofMinutes(5));
        assertThat(provider.get(new SecretRequest("db", "vault", Map.of("path", "p"))).value()).asString()
                .isEqualTo("{\"pw\":\"hunter2\"}");
        assertThat(asked).containsExactly("/v1/auth/token/renew-self t1", "/v1/secret/data/a%20b/c%3F?version=2 t1",
                "/v1/secret/data/p?version=0 t1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "200 | <html>hunter2 | is not a secret", "200 | {'data':['hunter2']} | is not a secret",
        "200 | {'data':{'data':{'x':'hunter2'}}} | has no field 'pw'",
        "200 | {'data':{'data':{'pw':''}}} | has 0 bytes",
        "403 | {} | permission denied", "404 | {'data':{'data':null}} | is deleted", "503 | {} | sealed"})
    void anAnswerWithoutTheValueIsExplainedAndNotQuoted(int code, String text, String reason) throws Exception {
        status = code;
        body = text;
        assertThat(open().get(available()).reason().orElseThrow()).contains(reason).doesNotContain("hunter2");
    }

    @Test
    void aMalformedTokenIsNotQuoted() throws Exception {
        assertThat(new VaultProvider(server, "", "hunter2\nhunter2").get(available()).reason().orElseThrow())
                .contains("one line").doesNotContain("hunter2");
    }

    @Test
    @Tag("slow")
    void aPoolOfDeadConnectionsCostsOneTimeout() throws Exception {
        // Two requests are answered together, and their connections never again.
        Map<InetSocketAddress, HttpExchange> pooled = new HashMap<>();
        http.createContext("/v1/pair", exchange -> {
            pooled.put(exchange.getRemoteAddress(), exchange);
            if (pooled.size() == 2) {
                for (HttpExchange each : pooled.values()) {
                    each.sendResponseHeaders(200, -1);
                }
            }
        });
        http.createContext("/v1/later", exchange -> {
            if (!pooled.containsKey(exchange.getRemoteAddress())) {
                exchange.sendResponseHeaders(200, -1);
            }
        });
        FutureTask<VaultServer.Reply> other = new FutureTask<>(() -> server.send("pair", "t1", null));
        Thread.startVirtualThread(other);
        assertThat(server.send("pair", "t1", null)).isEqualTo(other.get());

        assertThatThrownBy(() -> server.send("later", "t1", null)).hasMessageContaining("did not answer");
        assertThat(server.send("later", "t1", null).status()).isEqualTo(200);
    }

    private AtomicInteger answer(String path, int code) {
        AtomicInteger calls = new AtomicInteger();
        http.createContext("/v1/" + path, exchange -> {
            calls.incrementAndGet();
            exchange.sendResponseHeaders(code, -1);
            exchange.close();
        });
        return calls;
    }

    @ParameterizedTest
    @CsvSource({"200", "403"})
    void aDeniedPathCausesNoLogin(int lookUp) throws Exception {
        answer("secret/data/typo", 403);
        answer("auth/token/lookup-self", lookUp);
        SecretProvider provider = new VaultProvider(server, "role", "id");
        for (int i = 0; i < 3; i++) {
            assertThat(provider.get(new SecretRequest("a", "vault", Map.of("path", "typo"))).reason()).isPresent();
            assertThat(provider.get(available()).reason()).isEmpty();
        }
        assertThat(asked).containsOnlyOnce("/v1/auth/approle/login ");
    }

    @Test
    void aRevokedTokenCausesOneLoginWhoseRefusalAllSecretsShare() throws Exception {
        SecretProvider provider = new VaultProvider(server, "role", "id");
        assertThat(provider.get(available()).reason()).isEmpty();
        status = 403;
        AtomicInteger logins = answer("auth/approle/login", 400);
        assertThat(provider.get(available()).reason()).isPresent();
        for (int i = 0; i < 6; i++) {
            assertThat(provider.get(available()).reason().orElseThrow()).contains("HTTP 400", "used up");
        }
        assertThat(logins).hasValue(1);
    }
}
