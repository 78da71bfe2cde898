package io.osmia.ca.internal.client;

import io.osmia.transport.Backoff;
import java.time.Duration;
import java.util.Optional;

/**
 * The requested renewals and retries outside of the regular schedule (rules 7.6.2, 7.6.3). Times are of {@link
 * System#nanoTime}. Not thread-safe.
 */
public final class RenewalRequests {

    /** Delay between a request for renewal and its start. */
    private final Duration delay;

    private final Backoff backoff;
    private String expected = "";
    private boolean forced;
    private int failures;
    /** Number of consecutive certificates that were due for renewal on arrival. */
    private int fleeting;
    private long due;
    private int triggers;

    public RenewalRequests(Duration delay, Backoff backoff) {
        this.delay = delay;
        this.backoff = backoff;
    }

    /** Requests a renewal soon, regardless of the schedule; also ends a back-off. */
    public void force(long now) {
        forced = true;
        triggers++;
        due = now + delay.toNanos();
    }

    /**
     * From now on a renewal counts as failed unless the certificate has this role. Requests a renewal when the current
     * role differs.
     */
    public void expect(String role, String present, long now) {
        expected = role;
        if (!role.equals(present)) {
            force(now);
        }
    }

    /** Time until the next requested renewal or retry; empty when there is none. */
    public Optional<Duration> left(long now) {
        return forced || failures > 0 || fleeting > 0 ? Optional.of(Duration.ofNanos(due - now)) : Optional.empty();
    }

    /**
     * Starts a renewal. Its return value is for {@link #succeeded}: a renewal does not satisfy requests that came after
     * its start.
     */
    public int begin() {
        return triggers;
    }

    /**
     * Records a successful renewal.
     *
     * @return whether it has the expected role; otherwise it counts as a failure
     */
    public boolean succeeded(int begun, String role, long now) {
        if (!expected.isEmpty() && !role.equals(expected)) {
            forced = true;
            failed(now);
            return false;
        }
        failures = 0;
        forced = triggers != begun;
        expected = forced ? expected : "";
        return true;
    }

    /**
     * Records whether a new certificate is due for renewal at once. In that case the issuer's clock differs from this
     * node's, and the next renewal is delayed as after a failure.
     */
    public void lasts(boolean lasting, long now) {
        fleeting = lasting ? 0 : fleeting + 1;
        if (!lasting && !forced) {
            due = now + backoff.after(fleeting).toNanos();
        }
    }

    public void failed(long now) {
        failures++;
        due = now + backoff.after(failures).toNanos();
    }

    /** Shortens the present back-off to this time at most. */
    public void retryWithin(Duration most, long now) {
        due = now + Math.min(due - now, most.toNanos());
    }

    public int failures() {
        return failures;
    }
}
