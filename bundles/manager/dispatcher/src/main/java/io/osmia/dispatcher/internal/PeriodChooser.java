package io.osmia.dispatcher.internal;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Chooses heartbeat periods with a random variation, so that the heartbeats of many nodes are spread out (rule 6.1).
 */
final class PeriodChooser {

    private final Duration period;
    private final long epsilonNanos;
    private final RandomGenerator random;

    PeriodChooser(Duration period, Duration epsilon, RandomGenerator random) {
        this.period = period;
        // The period must stay positive even if the administrator sets a very short one.
        this.epsilonNanos = Math.min(epsilon.toNanos(), period.toNanos() / 2);
        this.random = random;
    }

    Duration period() {
        return period;
    }

    /** The period plus a random amount in [-epsilon, +epsilon). */
    Duration pick() {
        return epsilonNanos == 0 ? period : period.plusNanos(random.nextLong(-epsilonNanos, epsilonNanos));
    }
}
