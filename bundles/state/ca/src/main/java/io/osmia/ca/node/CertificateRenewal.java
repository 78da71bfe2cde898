package io.osmia.ca.node;

import io.osmia.ca.CaException;
import io.osmia.ca.internal.client.CaClient;
import io.osmia.ca.internal.client.RenewalRequests;
import io.osmia.ca.internal.client.RenewalTime;
import io.osmia.roles.Clock;
import io.osmia.roles.Registration;
import io.osmia.roles.Remotes;
import io.osmia.roles.loops.Threads;
import io.osmia.transport.Backoff;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews this node's certificate when it is due, or on request (rule 7.6). Has one thread of its own; all methods are
 * thread-safe and do not block.
 */
public final class CertificateRenewal implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);

    /** Longest single wait, so that a change of the system clock is noticed. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    /** A node with an expired certificate is out of service, and may have waited hours for the managers. */
    private static final Duration LONGEST_PAUSE_WHEN_EXPIRED = Duration.ofSeconds(10);

    /** Delays: before a requested renewal, and of the back-off after failures. */
    record Pace(Duration forced, Duration base, Duration factor, Duration most) {

        /** Rules 7.6.2 and 7.6.3. */
        static final Pace STANDARD =
                new Pace(Duration.ofMillis(500), Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ofHours(1));
    }

    private final NodeCertificates certificates;
    private final Supplier<Optional<Path>> controlSocket;
    private final Clock clock;
    private final RandomGenerator random;
    private final Renewal renewal;
    private final Thread thread;
    private final List<Registration> registrations = new ArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    // guarded by lock
    private final RenewalRequests requests;
    private boolean closed;

    // only on the thread
    private @Nullable X509Certificate plannedFor;
    private Instant planned = Instant.MAX;

    /**
     * @param controlSocket supplies the control socket of the manager on this node, at each renewal; empty on a worker
     */
    public CertificateRenewal(
            NodeCertificates certificates, Remotes remotes, Clock clock, Supplier<Optional<Path>> controlSocket) {
        this(
                certificates,
                clock,
                controlSocket,
                new Renewal(certificates, remotes, clock, new CaClient(CaClient.REAL_TIME, new SecureRandom())),
                Pace.STANDARD,
                new SecureRandom());
    }

    CertificateRenewal(
            NodeCertificates certificates,
            Clock clock,
            Supplier<Optional<Path>> controlSocket,
            Renewal renewal,
            Pace pace,
            RandomGenerator random) {
        this.certificates = certificates;
        this.controlSocket = controlSocket;
        this.clock = clock;
        this.random = random;
        this.renewal = renewal;
        this.requests = new RenewalRequests(
                pace.forced(), new Backoff(pace.base(), pace.factor(), pace.most(), random));
        this.thread = Thread.ofPlatform().name("certificate-renewal").daemon(true).unstarted(this::run);
    }

    /** Starts the thread; call it once. */
    public void start() {
        registrations.add(certificates.onChange(this::wake));
        registrations.add(certificates.onLocked(this::renewNow));
        thread.start();
    }

    /** Renews until the certificate has this role (rule 7.6.3): first after a short delay, then with growing pauses. */
    public void expectRole(String role) {
        locked(() -> requests.expect(role, certificates.role(), System.nanoTime()));
    }

    /** Renews after a short delay, regardless of the schedule, and retries until it has succeeded once (rule 7.6.3). */
    public void renewNow() {
        locked(() -> requests.force(System.nanoTime()));
    }

    private void wake() {
        locked(() -> {});
    }

    private void locked(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            while (isOpen()) {
                attempt(await());
            }
        } catch (InterruptedException ended) {
            LOG.debug("certificate renewal was interrupted");
        }
    }

    private boolean isOpen() {
        lock.lock();
        try {
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the next renewal is due; closing interrupts the wait. */
    private int await() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            for (long left = left().toNanos(); left > 0; left = left().toNanos()) {
                changed.awaitNanos(Math.min(left, LONGEST_WAIT.toNanos()));
            }
            return requests.begin();
        } finally {
            lock.unlock();
        }
    }

    private Duration left() {
        return requests.left(System.nanoTime()).orElseGet(() -> untilPlanned(clock.now()));
    }

    /**
     * Time until the planned renewal. Zero when the certificate is not valid yet: it was issued while a clock was
     * ahead, and other nodes refuse it.
     */
    private Duration untilPlanned(Instant now) {
        boolean early = now.isBefore(certificates.certificate().getNotBefore().toInstant());
        return early ? Duration.ZERO : Duration.between(now, planned());
    }

    /** The time of renewal is chosen once for each certificate. */
    private Instant planned() {
        X509Certificate present = certificates.certificate();
        if (!present.equals(plannedFor)) {
            plannedFor = present;
            planned = RenewalTime.of(present, random);
        }
        return planned;
    }

    private void attempt(int begun) {
        try {
            renewal.carryOut(controlSocket.get());
            String role = certificates.role();
            boolean lasting = untilPlanned(clock.now()).isPositive();
            lock.lock();
            try {
                if (!requests.succeeded(begun, role, System.nanoTime())) {
                    LOG.info("this node's new certificate has the role {}, which is not the expected one; renewing it"
                            + " again later", role);
                    return;
                }
                requests.lasts(lasting, System.nanoTime());
            } finally {
                lock.unlock();
            }
            LOG.info("the certificate was renewed, role {}, until {}", role,
                    certificates.certificate().getNotAfter().toInstant());
            if (!lasting) {
                LOG.warn("this node's new certificate is already due for renewal; check the clocks of this node and"
                        + " of the managers");
            }
        } catch (CaException e) {
            failed(e.getMessage(), null);
        } catch (RuntimeException e) {
            failed(e.toString(), e);
        }
    }

    private void failed(String reason, @Nullable RuntimeException unexpected) {
        lock.lock();
        try {
            if (closed) {
                return;
            }
            requests.failed(System.nanoTime());
            if (certificates.expired()) {
                requests.retryWithin(LONGEST_PAUSE_WHEN_EXPIRED, System.nanoTime());
            }
            LOG.warn("this node's certificate, valid until {}, could not be renewed (attempt {}); retrying: {}",
                    certificates.certificate().getNotAfter().toInstant(), requests.failures(), reason, unexpected);
        } finally {
            lock.unlock();
        }
    }

    /** Ends the thread and a renewal in progress; waits at most 5 s. */
    @Override
    public void close() {
        registrations.forEach(Registration::close);
        locked(() -> closed = true);
        thread.interrupt();
        if (Thread.currentThread() == thread) {
            return;
        }
        if (Threads.outlasts(thread, Duration.ofSeconds(5))) {
            LOG.warn("the certificate renewal did not stop within 5 s; continuing without waiting for it");
        }
    }
}
