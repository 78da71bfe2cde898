package io.osmia.simulation;

import java.io.Serial;

/**
 * Simulates a crash of the leader. It is an Error, so that code which catches exceptions and continues does not see it.
 */
final class LeaderCrash extends Error {

    @Serial
    private static final long serialVersionUID = 1L;

    LeaderCrash(String when) {
        super(when, null, false, false);
    }
}
