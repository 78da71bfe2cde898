package io.osmia.ca.internal.client;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;

/** The planned time for the renewal of a certificate (rule 7.6.1). */
public final class RenewalTime {

    private RenewalTime() {}

    public static Instant of(X509Certificate certificate, RandomGenerator random) {
        return of(certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant(), random);
    }

    /**
     * A random whole minute between 50 % and 80 % of the lifetime; exactly 50 % when that range is shorter than a
     * minute.
     */
    static Instant of(Instant from, Instant until, RandomGenerator random) {
        Duration lifetime = Duration.between(from, until);
        long minutes = lifetime.multipliedBy(3).dividedBy(10).toMinutes();
        return from.plus(lifetime.dividedBy(2)).plus(Duration.ofMinutes(random.nextLong(minutes + 1)));
    }
}
