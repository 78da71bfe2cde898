package io.osmia.constraint.expression;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/** Compares a number with a limit. */
record NumberLimit(Comparison comparison, BigDecimal limit) implements Condition {

    /** Limited in length, because the time for reading a number grows faster than its length. */
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,30}(?:\\.[0-9]{1,30})?");

    static NumberLimit of(Comparison comparison, String limit) {
        BigDecimal number = read(limit).orElseThrow(() -> new IllegalArgumentException("'" + limit
                + "' is not a number; versions are compared with version(KEY)"));
        return new NumberLimit(comparison, number);
    }

    @Override
    public Result check(String value) {
        return read(value)
                .map(number -> Result.of(comparison.holds(number.compareTo(limit))))
                .orElse(Result.UNREADABLE);
    }

    private static Optional<BigDecimal> read(String text) {
        return NUMBER.matcher(text).matches() ? Optional.of(new BigDecimal(text)) : Optional.empty();
    }
}
