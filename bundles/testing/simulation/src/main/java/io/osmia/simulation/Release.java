package io.osmia.simulation;

import io.osmia.wire.swarmkit.Task;
import java.util.Locale;

/** One version of a program of the {@link ShopStack}. Its image has the flaw and the number, such as {@code broken-7}. */
record Release(Flaw flaw, int number) {
    /** {@link Program} plays the flaws that have its names, and {@link ShopWorkloads} the others. */
    enum Flaw {
        GOOD, MISSING, BROKEN, UNHEALTHY, UNREADY,
        /** It exits after some minutes. A migration fails at its end. */
        FAILING,
        /** It turns unready for good after some minutes. */
        STALLING,
        /** It reserves more memory than any machine has. */
        OVERSIZED
    }

    static Release of(Task task) {
        String[] parts = task.getSpec().getContainer().getImage().split("-", 2);
        return new Release(Flaw.valueOf(parts[0].toUpperCase(Locale.ROOT)), Integer.parseInt(parts[1]));
    }

    boolean isGood() {
        return flaw == Flaw.GOOD;
    }

    @Override
    public String toString() {
        return flaw.name().toLowerCase(Locale.ROOT) + "-" + number;
    }
}
