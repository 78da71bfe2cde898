package io.osmia.ca.internal.login;

import com.google.common.collect.Sets;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jose.util.Resource;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.api.ProxyAdvice;
import io.osmia.transport.IssuerUrls;
import io.osmia.wire.osmia.TrustedIssuer;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.text.ParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Verifies tokens with the published keys of their issuers. Thread-safe. */
final class TokenVerifier {

    private static final int TIME_LIMIT_MILLIS = 5_000;
    private static final int LARGEST_DOCUMENT = 256 << 10;
    private static final int LONGEST_TOKEN = 64 << 10;

    /** By issuer. Each source keeps the keys for five minutes, and callers can make it fetch them only twice in 30 s. */
    private final Map<String, JWKSource<SecurityContext>> keys = new ConcurrentHashMap<>();

    /**
     * The claims of a token that is signed by one of the issuers, is for its audience, and is valid now, give or take a minute.
     *
     * @throws StatusRuntimeException otherwise
     */
    Map<String, Object> claims(String token, List<TrustedIssuer> trusted) {
        if (token.length() > LONGEST_TOKEN) {
            throw refused("it is too long");
        }
        try {
            SignedJWT signed = SignedJWT.parse(token);
            String issuer = signed.getJWTClaimsSet().getIssuer();
            Set<String> audiences = trusted.stream().filter(one -> one.getUrl().equals(issuer))
                    .map(TrustedIssuer::getAudience).collect(Collectors.toCollection(HashSet::new));
            if (audiences.isEmpty()) {
                throw refused("its issuer " + issuer + " is not trusted; see 'osmia issuer ls'");
            }
            DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
            processor.setJWSKeySelector(new JWSVerificationKeySelector<>(
                    Sets.union(JWSAlgorithm.Family.RSA, JWSAlgorithm.Family.EC),
                    keys.computeIfAbsent(issuer, TokenVerifier::source)));
            processor.setJWTClaimsSetVerifier(new DefaultJWTClaimsVerifier<>(audiences, null, null, null));
            JWTClaimsSet claims = processor.process(signed, null);
            if (claims.getExpirationTime() == null) {
                throw refused("it never expires");
            }
            return claims.getClaims();
        } catch (ParseException e) {
            throw refused("it is not a signed JSON Web Token");
        } catch (RateLimitReachedException e) {
            throw refused("its key is unknown, and the issuer was asked just now; try again in a minute");
        } catch (KeySourceException e) {
            throw Status.FAILED_PRECONDITION
                    .withDescription("the leader cannot read the keys of the issuer: " + e.getMessage())
                    .asRuntimeException();
        } catch (BadJOSEException | JOSEException e) {
            throw refused(String.valueOf(e.getMessage()));
        }
    }

    static StatusRuntimeException refused(String why) {
        return Status.PERMISSION_DENIED.withDescription("the token is refused: " + why).asRuntimeException();
    }

    private static JWKSource<SecurityContext> source(String issuer) {
        try {
            return JWKSourceBuilder
                    .create(IssuerUrls.discovery(issuer).toURL(), discovery -> fetchKeys(issuer, discovery))
                    .refreshAheadCache(false)
                    .build();
        } catch (MalformedURLException | IllegalArgumentException e) {
            throw refused(String.valueOf(e.getMessage()));
        }
    }

    private static Resource fetchKeys(String issuer, URL discovery) throws IOException {
        try {
            Map<String, Object> document = JSONObjectUtils.parse(fetch(discovery).getContent());
            if (!issuer.equals(document.get("issuer"))) {
                throw new IOException(discovery + " describes another issuer");
            }
            return fetch(IssuerUrls.safe(String.valueOf(document.get("jwks_uri"))).toURL());
        } catch (ParseException | IllegalArgumentException e) {
            throw new IOException(discovery + ": " + e.getMessage(), e);
        }
    }

    private static Resource fetch(URL url) throws IOException {
        try {
            return new DefaultResourceRetriever(TIME_LIMIT_MILLIS, TIME_LIMIT_MILLIS, LARGEST_DOCUMENT)
                    .retrieveResource(url);
        } catch (IOException e) {
            throw new IOException(e.getMessage() + ProxyAdvice.of(url.toString()), e);
        }
    }
}
