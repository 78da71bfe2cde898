package io.osmia.templates;

/** Limits the work of the expansions that share it: characters that are read and written, and steps. */
final class Budget {

    /** The total budget, in characters: several times the longest payload (rule 1.7.2). */
    private static final long ALL = 8L << 20;

    /** Cost of one step, in characters. */
    private static final int STEP = 16;

    private long left = ALL;

    void step(int at) {
        characters(at, STEP);
    }

    void characters(int at, int count) {
        left -= count;
        if (left < 0) {
            throw new Fault(at, "the template takes too many steps to evaluate; use fewer loops or shorter texts");
        }
    }
}
