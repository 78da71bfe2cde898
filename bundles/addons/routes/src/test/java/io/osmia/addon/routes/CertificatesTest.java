package io.osmia.addon.routes;

import static org.assertj.core.api.Assertions.assertThat;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import io.osmia.addon.routes.StoredCertificate.Attempt;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** With a scripted CA, for the answers that Pebble never gives. */
@Timeout(60)
class CertificatesTest {

    private static final List<String> NAMES = List.of("shop.test");
    private static final Probes PROBES = new Probes("", Map.of(), false, false, _ -> false);

    private final HttpServer ca = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final String url = "http://127.0.0.1:" + ca.getAddress().getPort();
    private final Map<String, String> payloads = new ConcurrentHashMap<>();
    private final BlockingQueue<StoredCertificate> saved = new LinkedBlockingQueue<>();
    private final Semaphore ended = new Semaphore(0);
    private final Map<String, Object> values =
            Map.of("directory", url + "/dir", "email", "a@shop.test", "dns_zones", "shop.test",
                    "binding_id", "id", "binding_key", "k".repeat(86));
    private final Settings settings =
            (Settings) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Settings.class},
                    (_, method, _) -> values.getOrDefault(method.getName(), method.getDefaultValue()));
    private final AcmeOrders acme = new AcmeOrders(settings, Pem.newKey(), () -> List.of(new Rfc2136(settings)));

    CertificatesTest() throws IOException {
        answer("/dir", 200, "{'newNonce':'@/nonce','newAccount':'@/account','newOrder':'@/new','renewalInfo':'@/ari'}");
        answer("/nonce", 200, "");
        answer("/account", 201, "{'status':'valid'}");
        answer("/new", 201, "{'status':'pending'}");
        answer("/order", 500, "{'type':'urn:ietf:params:acme:error:serverInternal','detail':'busy'}");
        answer("/ari", 200, "{'suggestedWindow':{'start':'2020-01-01T00:00:00Z','end':'2020-01-02T00:00:00Z'}}");
        ca.start();
    }

    private void answer(String path, int status, String json) {
        ca.createContext(path, exchange -> {
            if (exchange.getRequestMethod().equals("POST")) {
                payloads.put(path, decoded(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                        "payload"));
            }
            HttpHandlers.of(status, Headers.of("Replay-Nonce", "abcd", "Location", url + "/order", "Content-Type",
                    status < 400 ? "application/json" : "application/problem+json"),
                    json.replace('\'', '"').replace("@", url)).handle(exchange);
        });
    }

    private static String decoded(String json, String member) {
        return new String(
                Base64.getUrlDecoder().decode(json.replaceFirst("(?s).*\"" + member + "\":\"([^\"]*).*", "$1")),
                StandardCharsets.UTF_8);
    }

    @AfterEach
    void stop() {
        acme.close();
        ca.stop(0);
    }

    private Certificates open(StoredCertificate... stored) throws Exception {
        return new Certificates(
                new Certificates.Storage(List.of(stored), (_, record) -> saved.add(record), _ -> {}, () -> false),
                settings, acme,
                LocalCa.create(), ended::release);
    }

    private void attempt(Certificates certificates, List<String> names) throws InterruptedException {
        do {
            certificates.keep(Set.of(names), PROBES);
        } while (!ended.tryAcquire(100, TimeUnit.MILLISECONDS));
    }

    private static String certificate(Instant begin) throws Exception {
        KeyPair key = Pem.key(Pem.newKey());
        X500Name name = new X500Name("CN=test");
        return Pem.block("CERTIFICATE", new JcaX509v3CertificateBuilder(name, BigInteger.ONE, Date.from(begin),
                Date.from(begin.plus(Duration.ofDays(90))), name, key.getPublic())
                .addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(new byte[20]))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(key.getPrivate())).getEncoded());
    }

    @Test
    void theCaAsksForAnEarlyRenewalAndItsFailureKeepsTheOrder() throws Exception {
        Certificates certificates = open(
                new StoredCertificate(NAMES, certificate(Instant.now()), url + "/dir", Attempt.none(0, Instant.EPOCH)));

        attempt(certificates, NAMES);

        assertThat(certificates.error(NAMES)).contains("the CA has failed: busy", "next attempt at");
        assertThat(List.copyOf(saved).getLast().attempt().order()).isEqualTo(url + "/order");
        assertThat(payloads.get("/new")).contains("replaces");
        assertThat(decoded(payloads.get("/account"), "protected")).contains("HS256");
    }

    @Test
    void aLocalCertificateAndItsPauseFromTheFutureAreReplaced() throws Exception {
        List<String> names = List.of("shop.localhost");
        attempt(open(), names);
        Instant future = Instant.now().plus(Duration.ofDays(365));
        Certificates certificates = open(new StoredCertificate(names, certificate(future), "localhost",
                saved.take().attempt().until(future, "")));

        attempt(certificates, names);

        assertThat(certificates.get(names).orElseThrow().begin()).isInThePast();
        assertThat(Issued.of(new LocalCa(Pem.newKey(), certificate(future)).validNow().root()).begin()).isInThePast();
    }

    @Test
    void afterADayOfRefusalsANameIsOrderedDaily() {
        Attempt attempt =
                Stream.iterate(Attempt.none(0, Instant.EPOCH), Attempt::counted).skip(31).findFirst().orElseThrow();

        assertThat(Instant.ofEpochSecond(attempt.refused(Duration.ofMinutes(2), "", null).next()))
                .isAfter(Instant.now().plus(Duration.ofHours(23)));
    }

    private static RouteTable table(Map<String, String> routesByService) {
        List<ServiceRoute> routes = RouteTable.routes(routesByService.entrySet().stream().map(each -> {
            Service.Builder service = Service.newBuilder();
            service.getSpecBuilder().getAnnotationsBuilder().setName(each.getKey()).putLabels(HttpRoute.LABEL,
                    each.getValue());
            return service.build();
        }).toList(), _ -> false);
        return new RouteTable(routes,
                routes.stream()
                        .collect(Collectors.toMap(ServiceRoute::route,
                                _ -> new RouteTable.Backend(List.of("10.0.0.2"), List.of()))),
                Map.of(Secret.getDefaultInstance(), SecretOptions.of(Map.of("content", "traefik"))), Map.of(),
                new ProxyFlags(List.of()), false, false);
    }

    @Test
    void aWildcardSparesTheOrdersOfItsHosts() throws Exception {
        RouteTable table = table(Map.of("web", "a.shop.test:80,*.shop.test:80,a.b.shop.test:80"));

        assertThat(new ServedCertificates(table, List.of(), open()).wanted()).containsExactly(List.of("*.shop.test"),
                List.of("a.b.shop.test"));
    }

    @Test
    void aStackThatOverfillsTheProxysFileLosesOnlyItsOwnRoutes() throws Exception {
        Issued huge = new Issued(Pem.block("CERTIFICATE", new byte[7 << 20]), NAMES, Instant.EPOCH, Instant.EPOCH);

        assertThat(new SecretValues(open(), "")
                .changed(table(Map.of("shop", "shop.test:80", "bank", "bank.test:80")), Map.of("shop.test", huge))
                .orElseThrow().get("").value()).asString().contains("bank.test").doesNotContain("shop.test");
    }
}
