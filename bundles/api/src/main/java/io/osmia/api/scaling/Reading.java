package io.osmia.api.scaling;

import java.util.Objects;

/**
 * The load of a service.
 *
 * @param load the sum over all tasks, in the unit of the target; finite and not negative
 * @param gap why the true load may be higher; empty if the reading is complete. A service scales down only by complete
 *     readings
 */
public record Reading(double load, String gap) {

    /** @throws IllegalArgumentException if the load is negative, infinite or not a number */
    public Reading {
        if (!Double.isFinite(load) || load < 0) {
            throw new IllegalArgumentException("a load must be finite and not negative, not " + load);
        }
        Objects.requireNonNull(gap, "gap");
    }

    /** A complete reading. */
    public static Reading of(double load) {
        return new Reading(load, "");
    }

    /** A reading without any figure. Users see the reason, which must not be empty. */
    public static Reading missing(String reason) {
        if (reason.isEmpty()) {
            throw new IllegalArgumentException("a missing reading needs a reason");
        }
        return new Reading(0, reason);
    }

    /** Whether the reading covers the whole load. */
    public boolean isComplete() {
        return gap.isEmpty();
    }
}
