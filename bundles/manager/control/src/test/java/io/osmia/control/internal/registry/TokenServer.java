package io.osmia.control.internal.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.osmia.engines.PrivateRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;

/**
 * Issues tokens for a {@link PrivateRegistry}. Everybody may pull the repository {@code public}, the registry's user
 * may pull all repositories.
 */
final class TokenServer implements AutoCloseable {

    static final String IDENTITY_TOKEN = "refresh+token";

    private final SelfSigned issuer;
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);

    TokenServer(SelfSigned issuer) throws IOException {
        this.issuer = issuer;
        server.createContext("/token", this::answer);
        server.start();
    }

    String realm() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/token";
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            boolean refresh = exchange.getRequestMethod().equals("POST");
            String form = URLDecoder.decode(refresh
                    ? new String(exchange.getRequestBody().readAllBytes(), UTF_8)
                    : exchange.getRequestURI().getRawQuery(), UTF_8);
            String basic = exchange.getRequestHeaders().getFirst("Authorization");
            boolean user = refresh
                    ? form.contains("grant_type=refresh_token") && form.endsWith("refresh_token=" + IDENTITY_TOKEN)
                    : ("Basic " + base64((PrivateRegistry.USER + ":" + PrivateRegistry.PASSWORD).getBytes(UTF_8)))
                            .equals(basic);
            if (!form.contains("service=registry") || (!user && (refresh || basic != null))) {
                exchange.sendResponseHeaders(401, -1);
                return;
            }
            String repository = form.replaceFirst(".*scope=repository:([^:]+):pull.*", "$1");
            byte[] body = "{\"%s\": \"%s\"}"
                    .formatted(refresh ? "access_token" : "token", token(user ? repository : "public")).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private String token(String repository) throws IOException, GeneralSecurityException {
        String header = "{\"typ\": \"JWT\", \"alg\": \"RS256\", \"x5c\": [\"" + base64(issuer.encoded()) + "\"]}";
        String claims = """
                {"iss": "test", "aud": "registry", "exp": %d,
                 "access": [{"type": "repository", "name": "%s", "actions": ["pull"]}]}"""
                .formatted(Instant.now().getEpochSecond() + 3600, repository);
        String signed = part(header.getBytes(UTF_8)) + "." + part(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(issuer.keys().getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + part(signature.sign());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static String part(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
