package io.osmia.itests.machines;

import com.google.gson.Gson;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.Map;

/** Stands in for GitHub's issuer of tokens. Inside the site, its name leads to the site's web server. */
final class CiIssuer {

    private static final String URL = "https://token.actions.githubusercontent.com";

    private CiIssuer() {}

    /** Publishes a new key, and returns a token with the claims that the guide asks for. */
    static String issueToken(Site site) throws Exception {
        RSAKey key = new RSAKeyGenerator(2048).generate();
        Path served = Files.createDirectories(site.dir.resolve("issuer/.well-known"));
        Files.writeString(served.resolve("keys"), new JWKSet(key).toString());
        Files.writeString(served.resolve("openid-configuration"),
                new Gson().toJson(Map.of("issuer", URL, "jwks_uri", URL + "/.well-known/keys")));
        SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256),
                new JWTClaimsSet.Builder().issuer(URL).audience("osmia").subject("job")
                        .claim("repository_id", "123456").claim("ref", "refs/heads/main")
                        .expirationTime(Date.from(Instant.now().plusSeconds(3600))).build());
        token.sign(new RSASSASigner(key));
        return token.serialize();
    }
}
