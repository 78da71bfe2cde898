package io.osmia.dashboard;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.http.HttpException;
import io.osmia.http.HttpExchange;
import io.osmia.roles.ApiUser;
import io.osmia.transport.DeviceGrant;
import io.osmia.transport.Endpoints;
import io.osmia.wire.osmia.ExchangeTokenRequest;
import io.osmia.wire.osmia.IssuerName;
import io.osmia.wire.osmia.LoginsGrpc;
import io.osmia.wire.osmia.TrustedIssuer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * Signs a person in at a trusted issuer, as {@code osmia login} does. The page keeps the device code and polls, so the manager keeps
 * nothing for strangers.
 */
final class IssuerLogin {

    private static final String WAY = "dashboard";
    /** In bytes. */
    private static final int LONGEST_REQUEST = 4096;

    private final Endpoints endpoints;
    /** Limits the requests to the issuer that strangers can cause at once. */
    private final Semaphore permits = new Semaphore(4);

    IssuerLogin(Endpoints endpoints) {
        this.endpoints = endpoints;
    }

    /** @param session opens a session of the user, and returns the answer for the page */
    Map<String, ?> answer(HttpExchange exchange, String address, Function<ApiUser, Map<String, ?>> session)
            throws IOException {
        JsonObject request = read(exchange);
        boolean onlyOffer = exchange.path().equals("/api/issuer");
        if (!permits.tryAcquire()) {
            throw new HttpException(503, "too many people are signing in; try again");
        }
        ManagedChannel api = null;
        try {
            api = endpoints.openAs(new ApiUser.Certified(List.of(), WAY, address));
            String name = text(request, "name");
            TrustedIssuer issuer = logins(api).getDeviceIssuer(IssuerName.newBuilder().setName(name).build());
            if (onlyOffer) {
                return Map.of("url", issuer.getUrl());
            }
            try (DeviceGrant grant = new DeviceGrant(issuer)) {
                if (exchange.path().equals("/api/issuer/code")) {
                    return fields(grant.begin(DeviceGrant.USUAL_SCOPE));
                }
                DeviceGrant.Poll poll = grant.poll(text(request, "deviceCode"));
                return poll.token().isEmpty() ? Map.of("slower", poll.slower())
                        : session.apply(new ApiUser.Certified(certificate(api, name, poll.token()), WAY, address));
            }
        } catch (StatusRuntimeException e) {
            if (onlyOffer) {
                return Map.of();
            }
            throw new HttpException(403, String.valueOf(e.getStatus().getDescription()));
        } catch (DeviceGrant.IssuerException e) {
            throw new HttpException(403, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            throw new InterruptedIOException("the connection is closed");
        } finally {
            permits.release();
            if (api != null) {
                api.shutdownNow();
            }
        }
    }

    private static Map<String, ?> fields(DeviceGrant.Code code) {
        return Map.of("page", code.page(), "userCode", code.userCode(), "deviceCode", code.deviceCode(),
                "interval", code.interval(), "lifetime", code.lifetime());
    }

    /** The certificate gives the session its role, its end and its revocation. Nobody needs its key. */
    private static List<X509Certificate> certificate(ManagedChannel api, String issuer, String token) {
        try {
            KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
            keys.initialize(256);
            ByteString chain = logins(api)
                    .exchangeToken(ExchangeTokenRequest.newBuilder().setName(issuer).setToken(token)
                            .setPublicKey(ByteString.copyFrom(keys.generateKeyPair().getPublic().getEncoded())).build())
                    .getIssued().getCertificate();
            return CertificateFactory.getInstance("X.509").generateCertificates(chain.newInput()).stream()
                    .map(X509Certificate.class::cast).toList();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has P-256 and X.509", e);
        }
    }

    private static LoginsGrpc.LoginsBlockingStub logins(ManagedChannel api) {
        return LoginsGrpc.newBlockingStub(api).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT);
    }

    private static JsonObject read(HttpExchange exchange) throws IOException {
        try {
            return JsonParser
                    .parseString(new String(exchange.body().readNBytes(LONGEST_REQUEST), StandardCharsets.UTF_8))
                    .getAsJsonObject();
        } catch (JsonParseException | IllegalStateException e) {
            throw new HttpException(400, "the request is not a JSON object");
        }
    }

    private static String text(JsonObject request, String key) {
        return request.get(key) instanceof JsonPrimitive value ? value.getAsString() : "";
    }
}
