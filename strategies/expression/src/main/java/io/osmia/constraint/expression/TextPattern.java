package io.osmia.constraint.expression;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The value of a classic constraint: a text in which {@code *} stands for any characters, or a regular expression between
 * slashes that has to match a part. Ignores case. RE2/J never backtracks, so a match takes at most as many steps as the
 * product of the lengths of pattern and text.
 */
record TextPattern(Pattern pattern) implements Predicate<String> {

    /** Values cannot contain counted repetitions, which have braces; so this also limits the compiled pattern. */
    private static final int LONGEST = 4_096;

    private static final long MOST_STEPS = 5_000_000;

    static TextPattern of(String value) {
        if (value.length() > LONGEST) {
            throw new IllegalArgumentException(
                    "the value has " + value.length() + " characters; shorten it to " + LONGEST);
        }
        boolean expression = value.length() > 2 && value.startsWith("/") && value.endsWith("/");
        if (!expression) {
            String whole = Arrays.stream(value.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
            return compiled("^" + whole + "$");
        }
        try {
            return compiled(value.substring(1, value.length() - 1));
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "'" + value + "' is not a regular expression in the syntax of RE2: " + e.getDescription(), e);
        }
    }

    /** Unicode classes are refused, because each of them compiles to a table of several kilobytes. */
    private static TextPattern compiled(String pattern) {
        return new TextPattern(Pattern.compile(pattern, Pattern.CASE_INSENSITIVE | Pattern.DISABLE_UNICODE_GROUPS));
    }

    /** @throws IllegalStateException when it would take too long; labels can be very long */
    @Override
    public boolean test(String text) {
        if ((long) pattern.programSize() * text.length() > MOST_STEPS) {
            throw new IllegalStateException("the regular expression takes too long");
        }
        return pattern.matcher(text).find();
    }
}
