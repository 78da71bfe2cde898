package io.osmia.docker.api.routing;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.List;
import java.util.function.Predicate;

/** Regular expressions of clients, in Go's syntax. A match never backtracks, so only their size needs a limit. */
public final class GoPatterns {

    private static final int LONGEST = 1_000;
    private static final int MOST_INSTRUCTIONS = 100_000;
    private static final Pattern REPETITION = Pattern.compile("(\\d+),?}");

    private GoPatterns() {}

    /**
     * A test of whether one of the expressions matches a part of a text.
     *
     * @throws IllegalArgumentException if one is invalid, or they are too large
     */
    public static Predicate<String> anyOf(List<String> expressions) {
        if (expressions.stream().anyMatch(expression -> expression.length() > LONGEST)
                || expressions.stream().mapToDouble(GoPatterns::instructions).sum() > MOST_INSTRUCTIONS) {
            throw new IllegalArgumentException("the regular expression is too large; shorten it, or write + for {N}");
        }
        try {
            List<Pattern> patterns = expressions.stream()
                    .map(expression -> Pattern.compile(expression, Pattern.DISABLE_UNICODE_GROUPS)).toList();
            return text -> patterns.stream().anyMatch(pattern -> pattern.matcher(text).find());
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** An upper estimate: counted repetitions are compiled to copies, and may be nested. */
    private static double instructions(String expression) {
        double size = expression.length() + 1;
        for (Matcher count = REPETITION.matcher(expression); count.find();) {
            size *= Math.max(1, Double.parseDouble(count.group(1)));
        }
        return size;
    }
}
