package io.osmia.settings;

/** How many replicas of a service may be unready after a planned stop (rule 3.19). */
public record MaxUnavailable(long number, boolean percent) {

    static final ValueType<MaxUnavailable> TYPE = ValueType
            .matching("N|PERCENT", "(100|[1-9][0-9]?)%|[1-9][0-9]{0,8}",
                    "give a number of replicas, at least 1, or a percentage from 1% to 100%")
            .map(text -> new MaxUnavailable(Long.parseLong(text.replace("%", "")), text.endsWith("%")));

    /** A percentage is rounded down, but not to 0, with which no task could ever be stopped. */
    public long of(long replicas) {
        return percent ? Math.max(1, replicas * number / 100) : number;
    }
}
