package io.osmia.addon.vault;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.osmia.api.ProxyAdvice;
import io.osmia.api.secrets.SecretAnswer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The HTTP API of Vault and OpenBao. The messages of exceptions are for users, and quote no token and no answer. Thread-safe. */
final class VaultServer implements AutoCloseable {

    /** The leader allows 15 s for a value, in which a login and the read may each take this long. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(6);

    /** @param body without members if it is no JSON object */
    record Reply(int status, JsonObject body) {

        Optional<JsonElement> member(String outer, String inner) {
            return body.get(outer) instanceof JsonObject object ? Optional.ofNullable(object.get(inner))
                    : Optional.empty();
        }
    }

    private final String address;
    private final String namespace;
    private final String authorities;
    private @Nullable HttpClient client; // guarded by this

    /** @param authorities certificates in PEM; empty for those of the JDK */
    VaultServer(String address, String namespace, String authorities) {
        this.address = address.strip().replaceFirst("/+$", "");
        this.namespace = namespace.strip();
        this.authorities = authorities;
    }

    boolean hasAddress() {
        return !address.isEmpty();
    }

    /** @param body null for a GET */
    Reply send(String resource, String token, @Nullable JsonObject body) throws IOException, InterruptedException {
        CompletableFuture<HttpResponse<String>> response = start(request(resource, token, body));
        try {
            // The limit of the future also covers a body that arrives slowly; that of a request does not.
            HttpResponse<String> answer = response.get(TIME_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
            if (answer.statusCode() == 407) {
                throw new IOException(
                        address + " is behind a proxy that asks for a password" + ProxyAdvice.of(address));
            }
            return new Reply(answer.statusCode(), parsed(answer.body()));
        } catch (ExecutionException e) {
            throw new IOException("the request to " + address + " failed: " + e.getCause() + ProxyAdvice.of(address),
                    e);
        } catch (TimeoutException e) {
            dropConnections();
            throw new IOException(
                    address + " did not answer within " + TIME_LIMIT.toSeconds() + " s" + ProxyAdvice.of(address), e);
        } finally {
            response.cancel(true);
        }
    }

    private HttpRequest request(String resource, String token, @Nullable JsonObject body) throws IOException {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + "/v1/" + resource))
                    .headers("X-Vault-Request", "true", "X-Vault-Token", token, "X-Vault-Namespace", namespace);
            return (body == null ? request : request.POST(BodyPublishers.ofString(body.toString()))).build();
        } catch (IllegalArgumentException quotesTheToken) {
            throw new IOException(
                    "the setting address must look like https://HOST:8200, and token and namespace must be one line each");
        }
    }

    private static JsonObject parsed(String body) {
        try {
            return JsonParser.parseString(body) instanceof JsonObject object ? object : new JsonObject();
        } catch (JsonParseException e) {
            return new JsonObject();
        }
    }

    private synchronized CompletableFuture<HttpResponse<String>> start(HttpRequest request) throws IOException {
        if (client == null) {
            HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
            client = (authorities.isBlank() ? builder : builder.sslContext(trustingAuthorities())).build();
        }
        return client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), 2L * SecretAnswer.MAX_BYTES));
    }

    /** Each further dead connection of the pool would cost a timeout of its own. Requests in progress go on. */
    private synchronized void dropConnections() {
        if (client != null) {
            client.shutdown();
            client = null;
        }
    }

    private SSLContext trustingAuthorities() throws IOException {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate authority : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(authorities.getBytes(StandardCharsets.UTF_8)))) {
                trusted.setCertificateEntry("ca" + trusted.size(), authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("the setting ca must be certificates in PEM", e);
        }
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.shutdownNow();
        }
    }
}
