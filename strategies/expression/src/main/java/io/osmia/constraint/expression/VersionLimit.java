package io.osmia.constraint.expression;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares a version with a limit. Only the leading numbers count: {@code v5.15.0-91-generic} is 5.15.0, and equal to
 * 5.15.
 */
record VersionLimit(Comparison comparison, long[] limit) implements Condition {

    private static final Pattern VERSION = Pattern.compile("[vV]?([0-9]{1,18}(?:\\.[0-9]{1,18}){0,9})(?![0-9.]).*");

    static VersionLimit of(Comparison comparison, String limit) {
        long[] version =
                read(limit).orElseThrow(() -> new IllegalArgumentException("'" + limit + "' is not a version"));
        return new VersionLimit(comparison, version);
    }

    @Override
    public Result check(String value) {
        return read(value)
                .map(version -> Result.of(comparison.holds(compare(version, limit))))
                .orElse(Result.UNREADABLE);
    }

    private static int compare(long[] one, long[] other) {
        int length = Math.max(one.length, other.length);
        return Arrays.compare(Arrays.copyOf(one, length), Arrays.copyOf(other, length));
    }

    private static Optional<long[]> read(String text) {
        Matcher version = VERSION.matcher(text);
        return version.matches()
                ? Optional.of(Arrays.stream(version.group(1).split("\\.")).mapToLong(Long::parseLong).toArray())
                : Optional.empty();
    }
}
