package io.osmia.addon.routes;

import io.osmia.api.secrets.DnsRecords;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Certificate;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.PollableResource;
import org.shredzone.acme4j.RenewalInfo;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Challenge;
import org.shredzone.acme4j.challenge.Dns01Challenge;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;
import org.shredzone.acme4j.toolbox.AcmeUtils;
import org.shredzone.acme4j.toolbox.JoseUtils;

/** The account at an ACME server, and its orders. Thread-safe. */
final class AcmeOrders implements AutoCloseable {

    /** The CA has given up an order, so that only a new one can succeed. */
    static final class Refused extends AcmeException {
        private static final long serialVersionUID = 1L;

        Refused(String reason) {
            super(reason);
        }
    }

    private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

    private final Settings settings;
    private final KeyPair accountKey;
    private final Supplier<List<DnsRecords>> dns;
    private volatile @Nullable HttpClient http;
    private @Nullable URL account;

    AcmeOrders(Settings settings, String accountKey, Supplier<List<DnsRecords>> dns) {
        this.settings = settings;
        this.accountKey = Pem.key(accountKey);
        this.dns = dns;
    }

    /** The answer to each HTTP challenge is its token, a dot and this text. So a server needs no news of an order. */
    String thumbprint() {
        return AcmeUtils.base64UrlEncode(JoseUtils.thumbprint(accountKey.getPublic()));
    }

    /** Empty if the name gets the HTTP challenge. */
    Optional<DnsRecords> dnsOf(String name) {
        return dns.get().stream().filter(records -> records.serves(name.replace("*.", ""))).findFirst();
    }

    /**
     * Returns the URL of a new order.
     *
     * @param former the chain that it replaces, which exempts it from rate limits (RFC 9773); may be empty
     */
    String begin(List<String> names, String former) throws AcmeException, IOException, GeneralSecurityException {
        Login login = login();
        if (!former.isEmpty() && givesRenewalTimes(login)) {
            try {
                return login.newOrder().domains(names).replaces(Pem.certificates(former).getFirst()).create()
                        .getLocation().toString();
            } catch (AcmeServerException | AcmeProtocolException foreignOrReplaced) {
                return begin(names, "");
            }
        }
        return login.newOrder().domains(names).create().getLocation().toString();
    }

    /** When the CA wants the certificate renewed, as before a revocation (RFC 9773). Empty if it gives no such times. */
    Optional<Instant> renewalTime(String chain) throws AcmeException, IOException, GeneralSecurityException {
        Login login = login();
        if (!givesRenewalTimes(login)) {
            return Optional.empty();
        }
        RenewalInfo info = login.bindRenewalInfo(Pem.certificates(chain).getFirst());
        info.fetch();
        // Each certificate has its own point in the window, so that not all are ordered at once.
        Instant start = info.getSuggestedWindowStart();
        return Optional.of(start.plus(start.until(info.getSuggestedWindowEnd()).dividedBy(100)
                .multipliedBy(Math.floorMod(chain.hashCode(), 100))));
    }

    private static boolean givesRenewalTimes(Login login) throws AcmeException {
        return login.getSession().resourceUrlOptional(Resource.RENEWAL_INFO).isPresent();
    }

    /** Continues an order in any state, and returns the key with its chain. */
    String finish(String url, String key)
            throws AcmeException, IOException, GeneralSecurityException, InterruptedException {
        Order order = login().bindOrder(URI.create(url).toURL());
        order.fetch();
        if (order.getStatus() == Status.PENDING) {
            for (Authorization authorization : order.getAuthorizations()) {
                prove(authorization);
            }
        }
        if (await(order) == Status.READY) {
            order.execute(Pem.key(key));
        }
        if (await(order) != Status.VALID) {
            throw new Refused(order.getError().map(Object::toString).orElse("the ACME order is invalid"));
        }
        Certificate certificate = order.getCertificate();
        certificate.download();
        StringWriter chain = new StringWriter();
        certificate.writeCertificate(chain);
        return Pem.bundle(key, chain.toString());
    }

    private void prove(Authorization authorization) throws AcmeException, IOException, InterruptedException {
        authorization.fetch();
        if (authorization.getStatus() == Status.VALID) {
            return;
        }
        String name = authorization.getIdentifier().getDomain();
        Optional<DnsRecords> records = dnsOf(name);
        if (records.isEmpty()) {
            answer(authorization.findChallenge(Http01Challenge.class)
                    .orElseThrow(() -> new Refused("it offers no HTTP challenge for " + name)));
            return;
        }
        Dns01Challenge challenge = authorization.findChallenge(Dns01Challenge.class)
                .orElseThrow(() -> new Refused("it offers no DNS challenge for " + name));
        String record = Dns01Challenge.RECORD_NAME_PREFIX + "." + name;
        records.get().add(record, challenge.getDigest());
        try {
            answer(challenge);
        } catch (Refused e) {
            records.get().remove(record, challenge.getDigest());
            throw e;
        }
        // After another failure the record stays, because the CA may still ask for it.
        records.get().remove(record, challenge.getDigest());
    }

    private static void answer(Challenge challenge) throws AcmeException, InterruptedException {
        if (challenge.getStatus() == Status.PENDING) {
            challenge.trigger();
        }
        if (await(challenge) != Status.VALID) {
            throw new Refused(challenge.getError().map(Object::toString).orElse("the challenge has failed"));
        }
    }

    /** Asks sooner than acme4j's own wait, whose first pause is 3 s. */
    private static Status await(PollableResource resource) throws AcmeException, InterruptedException {
        Instant end = Instant.now().plus(LONGEST_WAIT);
        for (long millis = 200; Instant.now().isBefore(end); millis *= 2) {
            Optional<Instant> told = resource.fetch();
            if (resource.getStatus() != Status.PENDING && resource.getStatus() != Status.PROCESSING) {
                return resource.getStatus();
            }
            Thread.sleep(Math.clamp(told.map(time -> Instant.now().until(time).toMillis()).orElse(0L), millis,
                    Math.max(millis, LONGEST_WAIT.toMillis())));
        }
        throw new AcmeException("it has not finished the validation within " + LONGEST_WAIT.toMinutes() + " minutes");
    }

    private synchronized Login login() throws AcmeException, IOException, GeneralSecurityException {
        HttpClient client = http();
        Session session = new Session(URI.create(settings.directory()), new GenericAcmeProvider() {
            @Override
            public HttpClient createHttpClient(NetworkSettings unused) {
                return client;
            }
        });
        if (account == null) {
            AccountBuilder builder =
                    new AccountBuilder().agreeToTermsOfService().addEmail(settings.email()).useKeyPair(accountKey);
            if (!settings.binding_id().isEmpty()) {
                // acme4j would choose by the length of the key, and Google's CA takes only this algorithm.
                builder.withKeyIdentifier(settings.binding_id(), settings.binding_key().strip())
                        .withMacAlgorithm("HS256");
            }
            account = builder.create(session).getLocation();
        }
        return session.login(account, accountKey);
    }

    private HttpClient http() throws IOException, GeneralSecurityException {
        HttpClient client = http;
        if (client == null) {
            // A timeout closes a connection of HTTP/1.1. With HTTP/2, the next request would take the dead one again.
            client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(10))
                    .followRedirects(HttpClient.Redirect.NORMAL)
                    .sslContext(settings.directory_root().isEmpty() ? SSLContext.getDefault()
                            : Pem.trusting(settings.directory_root()))
                    .build();
            http = client;
        }
        return client;
    }

    @Override
    public void close() {
        Optional.ofNullable(http).ifPresent(HttpClient::shutdownNow);
    }
}
