package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.harness.SharedCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Logins with tokens of an issuer in this JVM, and of npm's oidc-provider. */
@ExtendWith(SharedCluster.class)
class LoginIT {

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Cluster cluster;
    private static Node leader;
    private static HttpServer server;
    private static String issuer;
    private static RSAKey key;

    @TempDir
    Path own;

    private Node called = leader;

    @BeforeAll
    static void start() throws Exception {
        key = new RSAKeyGenerator(2048).generate();
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        issuer = "http://127.0.0.1:" + server.getAddress().getPort();
        server.createContext("/.well-known/openid-configuration", HttpHandlers.of(200, Headers.of(),
                JSONObjectUtils.toJSONString(Map.of("issuer", issuer, "jwks_uri", issuer + "/keys",
                        "device_authorization_endpoint", issuer + "/device", "token_endpoint", issuer + "/token"))));
        server.createContext("/keys", HttpHandlers.of(200, Headers.of(), new JWKSet(key).toString()));
        server.start();
        cluster = Cluster.inJvm(dir);
        leader = cluster.found("m1");
        administer("team create shop --stacks shop*");
        administer("issuer set main " + issuer
                + " --audience osmia --claim sub=repo:shop:* --claim ref=main --role deployer --team shop");
        administer("issuer set any " + issuer + " --audience osmia --claim sub=repo:shop:* --team shop");
        administer("issuer set ops " + issuer + " --audience people --claim groups=ops --role operator");
    }

    @AfterAll
    static void stop() {
        server.stop(0);
        cluster.close();
    }

    private static String administer(String line) {
        Distribution.Result result = leader.cli(line.split(" "));
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }

    private static JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder().issuer(issuer).audience("osmia").subject("repo:shop:push")
                .claim("ref", "main")
                .expirationTime(Date.from(Instant.now().plusSeconds(3600)));
    }

    private static String signed(JWTClaimsSet.Builder claims) throws JOSEException {
        return signed(claims, JWSAlgorithm.RS256, new RSASSASigner(key));
    }

    private static String signed(JWTClaimsSet.Builder claims, JWSAlgorithm algorithm, JWSSigner signer)
            throws JOSEException {
        SignedJWT token = new SignedJWT(new JWSHeader(algorithm), claims.build());
        token.sign(signer);
        return token.serialize();
    }

    private String[] asUser(String... words) throws IOException {
        return Stream
                .concat(Stream.of("--host", called.remoteAddress(), "--certificates", own.resolve("me").toString()),
                        Stream.of(words))
                .toArray(String[]::new);
    }

    private static String root() {
        return leader.stateDir().resolve("certificates/swarm-root-ca.crt").toString();
    }

    private Distribution.Result login(String token) throws IOException {
        Path file = Files.writeString(own.resolve("token"), "\ufeff" + token + "\r\n");
        return called.cli(asUser("login", "--ca", root(), "--token", file.toString()));
    }

    @Test
    void aJobPlansAndDeploysTheStacksOfItsTeam() throws Exception {
        String stack = Files.writeString(own.resolve("stack.yml"),
                "services: {web: {image: 'localhost/web', deploy: {replicas: 0}}}").toString();

        assertThat(login(signed(claims())).out()).startsWith("repo_shop_push.").contains("as deployer of shop");

        assertThat(deploy(stack, "shop", "--plan").code()).isEqualTo(6);
        assertThat(deploy(stack, "shop", "--wait").code()).isZero();
        assertThat(deploy(stack, "blog", "--wait").code()).isEqualTo(1);
        assertThat(administer("audit")).contains("repo_shop_push.");
        try (InputStream in = Files.newInputStream(own.resolve("me/cert.pem"))) {
            assertThat(((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in)).getNotAfter()
                    .toInstant())
                    .isBetween(Instant.now().plusSeconds(1800), Instant.now().plusSeconds(3600));
        }
    }

    private Distribution.Result deploy(String file, String stack, String how) throws IOException {
        return called.cli(asUser("stack", "deploy", "-c", file, "--resolve-image", "never", how, stack));
    }

    @Test
    void claimsAndAudienceDecideTheRole() throws Exception {
        assertThat(login(signed(claims().claim("ref", "main2").claim("groups", "ops"))).out())
                .contains("as viewer of shop");
        assertThat(login(signed(claims().audience("people").claim("groups", List.of("a", "ops")))).out())
                .contains("as operator");
    }

    @Test
    void nestedClaimsCountAndRemovedTeamsDoNot() throws Exception {
        administer("team create old");
        String entry = issuer + " --audience realm --role deployer --claim realm_access.roles=";
        administer("issuer set left " + entry + "* --team old");
        administer("issuer set living " + entry + "shop --team shop");
        administer("team rm old");
        JWTClaimsSet.Builder anna = claims().audience("realm").subject("anna");

        assertThat(login(signed(anna.claim("realm_access", Map.of("roles", List.of("old"))))).err())
                .contains("match no role");
        assertThat(login(signed(anna.claim("realm_access", Map.of("roles", List.of("a", "shop"))))).out())
                .contains("as deployer of shop");
        assertThat(administer("audit")).containsPattern("anna\\..*ExchangeToken");
    }

    @Test
    void theDeviceFlowWorksWithGooglesNamesAndAClientSecret() throws Exception {
        String token = signed(claims().audience("tv"));
        server.createContext("/device", HttpHandlers.of(200, Headers.of(), JSONObjectUtils.toJSONString(
                Map.of("verification_url", issuer, "user_code", "U", "device_code", "D", "expires_in", 60, "interval",
                        1))));
        server.createContext("/token", exchange -> {
            boolean known = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                    .contains("client_secret=open");
            HttpHandlers
                    .of(200, Headers.of(), JSONObjectUtils.toJSONString(known ? Map.of("id_token", token) : Map.of()))
                    .handle(exchange);
        });
        administer("issuer set tv " + issuer + " --audience tv --claim sub=* --device --client-secret open");

        Distribution.Result result = called.cli(asUser("login", "--ca", root(), "--issuer", "tv"));
        administer("issuer rm tv");

        assertThat(result.out()).as(result.err()).contains("as viewer");
    }

    @Test
    void aBadTokenIsRefusedAndRecorded() throws Exception {
        Map<String, String> reasons = Map.of(
                signed(claims().expirationTime(Date.from(Instant.now().minusSeconds(120)))), "Expired",
                signed(claims().expirationTime(null)), "never expires",
                new PlainJWT(claims().build()).serialize(), "not a signed",
                "", "not a signed",
                signed(claims(), JWSAlgorithm.HS256, new MACSigner(key.toPublicKey().getEncoded())), "algorithm",
                signed(claims(), JWSAlgorithm.RS256, new RSASSASigner(new RSAKeyGenerator(2048).generate())),
                "Invalid signature",
                signed(claims().audience("other")), "aud",
                signed(claims().issuer(issuer + "/other")), "is not trusted",
                signed(claims().subject("repo:blog:push")), "match no role");

        for (Map.Entry<String, String> token : reasons.entrySet()) {
            assertThat(login(token.getKey()).err()).contains("the token is refused: ", token.getValue());
        }

        assertThat(own.resolve("me")).doesNotExist();
        Awaitility.await().atMost(Node.SOON).untilAsserted(
                () -> assertThat(administer("audit")).containsPattern("(?i)ExchangeToken.*(denied|refused)"));
    }

    @Test
    void aRevokedHolderCannotLogInAgain() throws Exception {
        String token = signed(claims().subject("repo:shop:" + "\u00e4".repeat(100)));
        administer("cluster certificate --revoke " + login(token).out().split(" ", -1)[0]);
        assertThat(login(token).err()).contains("were revoked");
    }

    @Test
    void anIssuerWithoutKeysIsNamedAndARemovedOneIsNotTrusted() throws Exception {
        administer("issuer set gone " + issuer + "/gone --audience osmia --claim sub=*");
        String token = signed(claims().issuer(issuer + "/gone"));
        assertThat(login(token).err()).contains("cannot read the keys of the issuer");
        administer("issuer rm gone");
        assertThat(login(token).err()).contains("is not trusted");
        assertThat(administer("issuer ls")).contains("ref=main sub=repo:shop:*").doesNotContain("gone");
    }

    @Test
    void aLoginKeepsAKeyThatItHasNotMade() throws Exception {
        administer("cluster certificate anna " + own.resolve("me"));
        assertThat(login(signed(claims())).err()).contains("not from 'osmia login'");
    }

    @Test
    @LongTest
    void aPersonLogsInAtAFollowerWithTheDeviceFlowOfARealIssuer() throws Exception {
        called = cluster.joinManager("m2");
        Path packages = Prepared.npm();
        Process provider = new ProcessBuilder("node", "--input-type=module", "-e",
                Files.readString(Path.of("src/test/resources/oidc-provider.mjs")))
                .directory(packages.toFile()).redirectError(own.resolve("provider.log").toFile()).start();
        try {
            String url =
                    provider.inputReader().lines().filter(line -> line.startsWith("http")).findFirst().orElseThrow();
            administer("issuer set people " + url
                    + " --audience osmia --claim email=*@example.org --name-claim email --role deployer --team shop --device");

            Distribution.Result result = Distribution.osmia(asUser("login", "--ca", root()));

            assertThat(result.err()).contains("Open " + url + "/device");
            assertThat(result.out()).as(result.err()).startsWith("anna@example.org.").contains("as deployer of shop");
            assertThat(called.cli(asUser("node", "ls")).out()).contains("m2");
        } finally {
            provider.destroy();
        }
    }
}
