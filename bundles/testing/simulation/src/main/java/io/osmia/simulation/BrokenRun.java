package io.osmia.simulation;

import java.io.Serial;

/** A run in which a rule was broken, with what a person needs to see it again. */
public final class BrokenRun extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    BrokenRun(long seed, String history, RuntimeException cause) {
        super("seed " + seed + ": " + cause.getMessage() + "\n" + history + "\nagain: -Dosmia.seed=" + seed, cause);
    }
}
