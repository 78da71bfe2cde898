package io.osmia.transport;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Delays that double with each failure. An instance draws them at random between 0 and that bound, so that clients that
 * failed together do not retry together. The static methods serve a client that retries alone.
 *
 * @param base constant part of the bound; a negative value makes the first bound smaller than {@code factor}
 * @param factor growing part of the bound, doubled with each failure
 * @param most upper limit of the bound
 * @param random source of the random delays
 */
public record Backoff(Duration base, Duration factor, Duration most, RandomGenerator random) {

    private static final int GREATEST_POWER = 30;

    /** The delay after so many failures in a row. */
    public Duration after(int failures) {
        long bound = bound(failures).toMillis();
        return bound == 0 ? Duration.ZERO : Duration.ofMillis(random.nextLong(bound));
    }

    /** The upper bound of the delay (exclusive). */
    public Duration bound(int failures) {
        if (failures <= 0) {
            return Duration.ZERO;
        }
        return least(base.plus(doubled(factor, failures)), most);
    }

    /** The delay after so many failures in a row; {@code first} also for none. */
    public static Duration doubling(Duration first, int failures, Duration most) {
        return least(doubled(first, failures), most);
    }

    /** The delay that follows this one, for a caller that does not count its failures. */
    public static Duration next(Duration delay, Duration most) {
        return least(delay.multipliedBy(2), most);
    }

    private static Duration doubled(Duration first, int failures) {
        return first.multipliedBy(1L << Math.clamp(failures - 1L, 0, GREATEST_POWER));
    }

    private static Duration least(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
