package io.osmia.constraint.expression;

/** A condition on the value of a node's attribute. */
interface Condition {

    /** The result for one value. */
    enum Result {
        MET,
        NOT_MET,
        /** The value is not of the kind that is compared, for example no number. */
        UNREADABLE;

        static Result of(boolean met) {
            return met ? MET : NOT_MET;
        }
    }

    /**
     * Checks a value.
     *
     * @param value the value of the node; empty when it is missing
     */
    Result check(String value);
}
