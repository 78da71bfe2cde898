package io.osmia.simulation;

import java.io.Serial;

/** A random run violated an invariant. The message has the seed and the history. */
final class BrokenRun extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String summary;

    BrokenRun(long seed, String history, RuntimeException cause) {
        super("seed " + seed + ": " + cause.getMessage() + "\n" + history + "\nagain: -Dosmia.seed=" + seed, cause);
        summary = "seed " + seed + ": " + String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
    }

    /** The seed and the rule, in one line. */
    String summary() {
        return summary;
    }
}
