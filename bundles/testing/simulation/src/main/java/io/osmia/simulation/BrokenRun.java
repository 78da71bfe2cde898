package io.osmia.simulation;

import java.io.Serial;

/** A random run violated an invariant. The message has the seed and the history. */
public final class BrokenRun extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    BrokenRun(long seed, String history, RuntimeException cause) {
        super("seed " + seed + ": " + cause.getMessage() + "\n" + history + "\nagain: -Dosmia.seed=" + seed, cause);
    }
}
