package io.osmia.shell.internal.text;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Patterns in which {@code *} matches any text. */
public final class Wildcards {

    private Wildcards() {}

    /** A pattern that matches whole texts, ignoring case. */
    public static Pattern pattern(String text) {
        return Pattern.compile(
                Arrays.stream(text.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")),
                Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }
}
