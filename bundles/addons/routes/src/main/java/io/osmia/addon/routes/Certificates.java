package io.osmia.addon.routes;

import io.osmia.addon.routes.StoredCertificate.Attempt;
import io.osmia.api.ProxyAdvice;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Records;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a certificate for each wanted list of names. One thread calls {@link #keep}; each order has a thread of its own. */
final class Certificates implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

    private static final int ORDERS_AT_ONCE = 8;
    private static final Duration AFTER_OUTAGE = Duration.ofSeconds(5);
    /** Let's Encrypt allows five failed validations of a name in an hour. */
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(2);
    private static final Duration LONGEST_ORDER = Duration.ofMinutes(15);
    /** No rate limit lasts longer, so a later time stems from a clock that was ahead. */
    private static final Duration LONGEST_PAUSE = Duration.ofDays(8);
    private static final Duration NAME_CHECKS = Duration.ofSeconds(10);
    private static final Duration RENEWAL_CHECKS = Duration.ofHours(6);
    private static final Duration LOCAL_ISSUE = Duration.ofMillis(500);

    /** A reason against an order that was found without the CA. */
    private record Obstacle(String text, Instant since, Instant next) {}

    private record Running(Thread thread, Instant deadline) {}

    /** The cluster's state, which keeps the records for the next leader. */
    record Storage(List<StoredCertificate> initial, BiConsumer<String, StoredCertificate> put, Consumer<String> remove,
            BooleanSupplier isRehearsal) {

        static Storage in(OsmiaClient client) {
            Records<StoredCertificate> records =
                    new Records<>(client, "routes.certificate", StoredCertificate.class, true)
                            .register("certificates with their keys");
            return new Storage(records.all(), records::put, records::remove,
                    () -> client.clusters().list().getFirst().getSpec().getAnnotations()
                            .containsLabels("osmia.rehearsal"));
        }
    }

    private final Settings settings;
    private final int setup;
    private final Storage records;
    private final AcmeOrders acme;
    private final LocalCa local;
    private final Runnable changed;
    private final Map<List<String>, StoredCertificate> stored = new ConcurrentHashMap<>();
    private final Map<List<String>, Issued> issued = new ConcurrentHashMap<>();
    private final Map<List<String>, Obstacle> obstacles = new ConcurrentHashMap<>();
    private final Map<List<String>, Running> running = new ConcurrentHashMap<>();
    /** When to look again for a reason to order early. */
    private final Map<List<String>, Instant> nextReviews = new ConcurrentHashMap<>();

    /** @param changed called when an attempt has ended */
    Certificates(Storage records, Settings settings, AcmeOrders acme, LocalCa local, Runnable changed)
            throws CertificateException {
        this.settings = settings;
        this.setup =
                Objects.hash(settings.directory(), settings.directory_root(), settings.email(), settings.binding_id(),
                        settings.binding_key(), settings.dns_server(), settings.dns_zones(), settings.dns_key());
        this.records = records;
        this.acme = acme;
        this.local = local;
        this.changed = changed;
        for (StoredCertificate certificate : records.initial()) {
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
        if (obstacles.get(names) instanceof Obstacle obstacle) {
            return obstacle.text();
        }
        Attempt attempt = state(names).attempt();
        return attempt.error().isEmpty() ? ""
                : (attempt.doubt() == null ? "" : attempt.doubt() + "; ") + attempt.error() + (attempt.next() == 0 ? ""
                        : "; next attempt at " + Instant.ofEpochSecond(attempt.next())
                                + ", or after 'osmia route renew "
                                + names.getFirst() + "'");
    }

    /**
     * Starts the attempts that are due. Waits a moment for the local CA, so that a route and its certificate are one reload of the
     * proxies.
     *
     * @return whether it has waited
     */
    boolean keep(Set<List<String>> wanted, Probes probes) throws InterruptedException {
        Instant now = Instant.now();
        running.values().stream().filter(order -> now.isAfter(order.deadline()))
                .forEach(order -> order.thread().interrupt());
        long end = System.nanoTime() + LOCAL_ISSUE.toNanos();
        boolean waited = false;
        // The longest wait comes first, so that names with slow checks keep no others from theirs.
        Map<List<String>, Instant> reviews = Map.copyOf(nextReviews);
        for (List<String> names : wanted.stream()
                .sorted(Comparator.comparing(each -> reviews.getOrDefault(each, Instant.EPOCH))).toList()) {
            if (mayStart(names, now, ORDERS_AT_ONCE) && isDue(state(names), now)) {
                Thread thread = start(names, () -> run(names, probes), changed);
                waited |= LocalCa.serves(names) && thread.join(Duration.ofNanos(end - System.nanoTime()));
            } else if (mayStart(names, now, ORDERS_AT_ONCE / 2) && !LocalCa.serves(names)
                    && isOver(nextReviews.getOrDefault(names, now), now, RENEWAL_CHECKS)) {
                start(names, () -> review(names, probes), () -> {});
            }
        }
        return waited;
    }

    private boolean mayStart(List<String> names, Instant now, int atOnce) {
        return !running.containsKey(names)
                && running.values().stream().filter(order -> now.isBefore(order.deadline())).count() < atOnce;
    }

    private Thread start(List<String> names, Runnable work, Runnable afterwards) {
        Thread thread = Thread.ofVirtual().name("routes-order").unstarted(() -> {
            try {
                work.run();
            } finally {
                running.remove(names);
                afterwards.run();
            }
        });
        running.put(names, new Running(thread, Instant.now().plus(LONGEST_ORDER)));
        thread.start();
        return thread;
    }

    /** Ends a pause when the names have been corrected, and follows the CA's request for an early renewal. */
    private void review(List<String> names, Probes probes) {
        StoredCertificate state = state(names);
        Instant now = Instant.now();
        nextReviews.put(names, now.plus(state.attempt().doubt() == null ? RENEWAL_CHECKS : NAME_CHECKS));
        try {
            if (state.attempt().doubt() != null && doubt(names, probes).isEmpty()) {
                renew(names);
            } else if (state.attempt().count() == 0 && state.issuer().equals(issuer(names))
                    && !records.isRehearsal().getAsBoolean()) {
                Instant time = acme.renewalTime(state.pem()).orElse(Instant.MAX);
                if (time.isBefore(now)) {
                    renew(names);
                } else if (time.isBefore(now.plus(RENEWAL_CHECKS))) {
                    nextReviews.put(names, time);
                }
            }
        } catch (AcmeException | IOException | GeneralSecurityException | RuntimeException e) {
            LOG.info("certificate of {}: cannot check whether to order it ahead of schedule; the check is repeated"
                    + " later: {}", names, e.toString());
        }
    }

    private Optional<String> doubt(List<String> names, Probes probes) {
        return names.stream().filter(name -> acme.dnsOf(name).isEmpty())
                .flatMap(name -> probes.ofName(name, true).stream()).findFirst();
    }

    /** Makes the certificate due now. An unfinished order goes on. */
    synchronized void renew(List<String> names) {
        StoredCertificate state = state(names);
        obstacles.remove(names);
        save(new StoredCertificate(names, state.pem(), "",
                Attempt.none(setup, Instant.EPOCH).withOrder(state.attempt().order(), state.attempt().key())));
    }

    /** A certificate that nobody wants stays until its end, in case its route returns. */
    void removeUnused(Set<List<String>> wanted) {
        Instant now = Instant.now();
        nextReviews.keySet().retainAll(wanted);
        obstacles.keySet().retainAll(wanted);
        stored.forEach((names, certificate) -> {
            if (!wanted.contains(names) && !running.containsKey(names)
                    && certificate.attempt().next() < now.getEpochSecond()
                    && get(names).filter(valid -> valid.end().isAfter(now)).isEmpty()) {
                records.remove().accept(names.toString());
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
                && get(state.names()).filter(valid -> valid.renewal().isAfter(now)
                        && !(LocalCa.serves(state.names()) && valid.begin().isAfter(now))).isPresent();
        return !current && isOver(Instant.ofEpochSecond(state.attempt().next()), now, LONGEST_PAUSE)
                && !(obstacles.get(state.names()) instanceof Obstacle obstacle
                        && !isOver(obstacle.next(), now, Duration.ofMinutes(1)));
    }

    /** Also true for a time that is too far ahead to come from the present clock. */
    private static boolean isOver(Instant time, Instant now, Duration longest) {
        return !time.isAfter(now) || time.isAfter(Instant.now().plus(longest));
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
                attempt(names, probes);
            }
        } catch (InterruptedException e) {
            postpone(names, "the order was interrupted");
        } catch (RuntimeException e) { // a lost leadership, or a plugin for DNS
            postpone(names, "the order has failed: " + e);
        }
    }

    private Optional<String> obstacle(List<String> names, Probes probes) {
        if (records.isRehearsal().getAsBoolean()) {
            return Optional.of("this cluster was restored with --rehearsal, so it orders no certificates");
        }
        if (!state(names).attempt().order().isEmpty()) {
            return Optional.empty();
        }
        if (settings.email().isEmpty()) {
            return Optional.of("the CA needs a contact address; run 'osmia plugin set routes email=ADDRESS'");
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

    private void attempt(List<String> names, Probes probes) throws InterruptedException {
        // Before the order, because a name may be corrected between the CA's request and its refusal.
        String doubt = LocalCa.serves(names) ? null : doubt(names, probes).orElse(null);
        try {
            Issued certificate = Issued.of(LocalCa.serves(names) ? local.issue(names) : order(names));
            // With a wrong clock, the new certificate would be due at once.
            Duration pause = Collections.min(List.of(certificate.lifetime().dividedBy(10), LONGEST_PAUSE));
            save(new StoredCertificate(names, certificate.pem(), issuer(names),
                    Attempt.none(setup, LocalCa.serves(names) ? Instant.EPOCH : Instant.now().plus(pause))));
            issued.put(names, certificate);
        } catch (AcmeRateLimitedException e) {
            Instant end = e.getRetryAfter().orElse(Instant.now().plus(Duration.ofHours(1)));
            change(names, attempt -> attempt.pausing(AFTER_OUTAGE, "").until(end,
                    "the CA's rate limit is reached (a route to a wildcard gives one certificate to all its hosts): "
                            + e.getMessage()));
        } catch (AcmeOrders.Refused | AcmeServerException e) {
            boolean passing = e instanceof AcmeServerException server
                    && server.getType().toString().matches(".*:(serverInternal|badNonce)");
            change(names, attempt -> passing ? attempt.pausing(AFTER_OUTAGE, "the CA has failed: " + e.getMessage())
                    : attempt.refused(AFTER_REFUSAL, "the CA refused: " + e.getMessage(), doubt));
            nextReviews.remove(names);
        } catch (AcmeException e) {
            // A CA that has lost the order may answer without a problem document.
            boolean lost = String.valueOf(e.getMessage()).startsWith("HTTP 4") && !"HTTP 429".equals(e.getMessage());
            change(names,
                    attempt -> (lost ? attempt.withOrder("", "") : attempt).pausing(AFTER_OUTAGE,
                            "the CA at " + settings.directory() + " does not answer: "
                                    + Objects.requireNonNullElse(e.getCause(), e.getMessage())
                                    + ProxyAdvice.of(settings.directory())));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException | AcmeProtocolException e) {
            change(names, attempt -> attempt.pausing(AFTER_OUTAGE, "the order has failed: " + e.getMessage()));
        }
    }

    private String order(List<String> names)
            throws AcmeException, IOException, GeneralSecurityException, InterruptedException {
        change(names, attempt -> attempt.counted().pausing(AFTER_OUTAGE, attempt.error()));
        if (state(names).attempt().order().isEmpty()) {
            String url = acme.begin(names, state(names).pem());
            change(names, attempt -> attempt.withOrder(url, Pem.newKey()));
        }
        return acme.finish(state(names).attempt().order(), state(names).attempt().key());
    }

    private synchronized void change(List<String> names, UnaryOperator<Attempt> step) {
        save(state(names).with(step.apply(state(names).attempt())));
    }

    private synchronized void save(StoredCertificate certificate) {
        records.put().accept(certificate.names().toString(), certificate);
        stored.put(certificate.names(), certificate);
    }

    @Override
    public void close() {
        running.values().forEach(order -> order.thread().interrupt());
    }
}
