package io.osmia.addon.routes;

import io.osmia.addon.routes.StoredCertificate.Attempt;
import io.osmia.client.OsmiaClient;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;

/** Keeps a certificate for each wanted list of names. One thread calls {@link #keep}; each order has a thread of its own. */
final class Certificates implements AutoCloseable {

    private static final int ORDERS_AT_ONCE = 8;
    private static final Duration AFTER_OUTAGE = Duration.ofSeconds(5);
    /** Let's Encrypt allows five failed validations of a name in an hour. */
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(2);
    private static final Duration LONGEST_ORDER = Duration.ofMinutes(15);

    /** A reason against an order that was found without the CA. */
    private record Obstacle(String text, Instant since, Instant next) {}

    private record Running(Thread thread, Instant deadline) {}

    private final OsmiaClient client;
    private final Settings settings;
    private final int setup;
    private final Records<StoredCertificate> records;
    private final AcmeOrders acme;
    private final LocalCa local;
    private final Runnable changed;
    private final Map<List<String>, StoredCertificate> stored = new ConcurrentHashMap<>();
    private final Map<List<String>, Issued> issued = new ConcurrentHashMap<>();
    private final Map<List<String>, Obstacle> obstacles = new ConcurrentHashMap<>();
    private final Map<List<String>, Running> running = new ConcurrentHashMap<>();

    /** @param changed called when an attempt has ended */
    Certificates(OsmiaClient client, Settings settings, AcmeOrders acme, LocalCa local, Runnable changed)
            throws CertificateException {
        this.client = client;
        this.settings = settings;
        this.setup =
                Objects.hash(settings.directory(), settings.directory_root(), settings.email(), settings.binding_id(),
                        settings.binding_key(), settings.dns_server(), settings.dns_zones(), settings.dns_key());
        this.records = new Records<>(client, "certificate", StoredCertificate.class, true)
                .register("certificates with their keys");
        this.acme = acme;
        this.local = local;
        this.changed = changed;
        for (StoredCertificate certificate : records.all()) {
            stored.put(certificate.names(), certificate);
            if (!certificate.pem().isEmpty()) {
                issued.put(certificate.names(), Issued.of(certificate.pem()));
            }
        }
    }

    Optional<Issued> get(List<String> names) {
        return Optional.ofNullable(issued.get(names));
    }

    /** Why the certificate is not issued or renewed; empty if nothing has failed. */
    String error(List<String> names) {
        return obstacles.get(names) instanceof Obstacle obstacle ? obstacle.text() : state(names).attempt().error();
    }

    /** Starts the attempts that are due. A certificate that nobody wants stays until its end, in case its route returns. */
    void keep(Set<List<String>> wanted, Probes probes) {
        Instant now = Instant.now();
        running.values().stream().filter(order -> now.isAfter(order.deadline()))
                .forEach(order -> order.thread().interrupt());
        for (List<String> names : wanted) {
            if (!running.containsKey(names) && isDue(state(names), now) && running.values().stream()
                    .filter(order -> now.isBefore(order.deadline())).count() < ORDERS_AT_ONCE) {
                Thread thread = Thread.ofVirtual().name("routes-order").unstarted(() -> run(names, probes));
                running.put(names, new Running(thread, now.plus(LONGEST_ORDER)));
                thread.start();
            }
        }
        obstacles.keySet().retainAll(wanted);
        stored.forEach((names, certificate) -> {
            if (!wanted.contains(names) && !running.containsKey(names)
                    && certificate.attempt().next() < now.getEpochSecond()
                    && get(names).filter(valid -> valid.end().isAfter(now)).isEmpty()) {
                records.remove(names.toString());
                stored.remove(names);
                issued.remove(names);
            }
        });
    }

    private StoredCertificate state(List<String> names) {
        Attempt none = Attempt.none(setup, Instant.EPOCH);
        StoredCertificate state = stored.getOrDefault(names, new StoredCertificate(names, "", "", none));
        return state.attempt().setup() == setup ? state : state.with(none);
    }

    private boolean isDue(StoredCertificate state, Instant now) {
        boolean current = state.issuer().equals(issuer(state.names()))
                && get(state.names()).filter(valid -> valid.renewal().isAfter(now)).isPresent();
        return !current && state.attempt().next() <= now.getEpochSecond()
                && !(obstacles.get(state.names()) instanceof Obstacle obstacle && obstacle.next().isAfter(now));
    }

    private String issuer(List<String> names) {
        return LocalCa.serves(names) ? "localhost" : settings.directory();
    }

    private void run(List<String> names, Probes probes) {
        try {
            Optional<String> obstacle = LocalCa.serves(names) ? Optional.empty() : obstacle(names, probes);
            if (obstacle.isPresent()) {
                postpone(names, obstacle.get());
            } else {
                obstacles.remove(names);
                attempt(names);
            }
        } catch (InterruptedException e) {
            postpone(names, "the order was interrupted");
        } catch (RuntimeException e) { // a lost leadership, or a plugin for DNS
            postpone(names, "the order has failed: " + e);
        } finally {
            running.remove(names);
            changed.run();
        }
    }

    private Optional<String> obstacle(List<String> names, Probes probes) {
        if (client.clusters().list().getFirst().getSpec().getAnnotations().containsLabels("osmia.rehearsal")) {
            return Optional.of("this cluster is a rehearsal, and orders no certificates");
        }
        if (!state(names).attempt().order().isEmpty()) {
            return Optional.empty();
        }
        if (settings.email().isEmpty()) {
            return Optional.of("the CA needs a contact; run 'osmia plugin set routes email=ADDRESS'");
        }
        return names.stream().filter(name -> acme.dnsOf(name).isEmpty())
                .flatMap(name -> name.startsWith("*.")
                        ? Stream.of("a wildcard needs the DNS challenge; set dns.server, dns.zones and dns.key")
                        : probes.againstOrder(name).stream())
                .findFirst();
    }

    /** The pause is a quarter of the obstacle's age. */
    private void postpone(List<String> names, String why) {
        Instant now = Instant.now();
        Instant since = obstacles.get(names) instanceof Obstacle former ? former.since() : now;
        obstacles.put(names,
                new Obstacle(why, since, now.plusSeconds(Math.clamp(since.until(now).toSeconds() / 4, 1, 60))));
    }

    private void attempt(List<String> names) throws InterruptedException {
        try {
            Issued certificate = Issued.of(LocalCa.serves(names) ? local.issue(names) : order(names));
            // With a wrong clock, the new certificate would be due at once.
            save(new StoredCertificate(names, certificate.pem(), issuer(names),
                    Attempt.none(setup, Instant.now().plus(certificate.lifetime().dividedBy(10)))));
            issued.put(names, certificate);
        } catch (AcmeRateLimitedException e) {
            Instant end = e.getRetryAfter().orElse(Instant.now().plus(Duration.ofHours(1)));
            change(names, attempt -> attempt.pausing(AFTER_OUTAGE, "").until(end,
                    "the CA limits its rate until " + end.truncatedTo(ChronoUnit.SECONDS) + ": " + e.getMessage()));
        } catch (AcmeOrders.Refused | AcmeServerException e) {
            change(names,
                    attempt -> attempt.withOrder("", "").pausing(AFTER_REFUSAL, "the CA refused: " + e.getMessage()));
        } catch (AcmeException e) {
            // A CA that has lost the order may answer without a problem document.
            boolean lost = String.valueOf(e.getMessage()).startsWith("HTTP 4") && !"HTTP 429".equals(e.getMessage());
            change(names,
                    attempt -> (lost ? attempt.withOrder("", "") : attempt).pausing(AFTER_OUTAGE,
                            "the CA at " + settings.directory() + " does not answer: "
                                    + Objects.requireNonNullElse(e.getCause(), e.getMessage())));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException | AcmeProtocolException e) {
            change(names, attempt -> attempt.pausing(AFTER_OUTAGE, "the order has failed: " + e.getMessage()));
        }
    }

    private String order(List<String> names)
            throws AcmeException, IOException, GeneralSecurityException, InterruptedException {
        change(names, attempt -> attempt.counted().pausing(AFTER_OUTAGE, attempt.error()));
        if (state(names).attempt().order().isEmpty()) {
            String url = acme.begin(names);
            change(names, attempt -> attempt.withOrder(url, Pem.newKey()));
        }
        return acme.finish(state(names).attempt().order(), state(names).attempt().key());
    }

    private void change(List<String> names, UnaryOperator<Attempt> step) {
        save(state(names).with(step.apply(state(names).attempt())));
    }

    private void save(StoredCertificate certificate) {
        records.put(certificate.names().toString(), certificate);
        stored.put(certificate.names(), certificate);
    }

    @Override
    public void close() {
        running.values().forEach(order -> order.thread().interrupt());
    }
}
