package io.osmia.templates;

/** A string builder with a length limit. */
final class Output {

    /** The maximum length of a payload (rule 1.7.2). */
    private static final int LONGEST = 1_024_000;

    private final StringBuilder text = new StringBuilder();
    private final Budget budget;

    Output(Budget budget) {
        this.budget = budget;
    }

    /** @param at index in the template, for the error */
    Output append(int at, String more) {
        budget.characters(at, more.length());
        if (text.length() + more.length() > LONGEST) {
            throw new Fault(at, "the result is longer than " + LONGEST + " characters");
        }
        text.append(more);
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
