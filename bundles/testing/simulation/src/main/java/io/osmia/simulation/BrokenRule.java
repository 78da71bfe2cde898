package io.osmia.simulation;

import java.io.Serial;

/** An invariant was violated. */
final class BrokenRule extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    BrokenRule(String rule) {
        super(rule);
    }

    BrokenRule(String rule, Throwable cause) {
        super(rule, cause);
    }
}
