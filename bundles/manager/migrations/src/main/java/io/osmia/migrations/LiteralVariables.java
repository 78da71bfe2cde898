package io.osmia.migrations;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts the variables of a git stack of release 1.1.0, whose lines are taken literally, to the syntax of {@code .env}. A leader of
 * 1.3.0 still takes the result literally, and gets the same values or refuses it.
 */
final class LiteralVariables {

    private static final Pattern LITERAL = Pattern.compile("((?:export )?\\w+)=(['\"]?)(.*)\\2");

    /** What a {@code .env} does not take as it is. Backslashes count in pairs. */
    private static final Pattern SPECIAL_IN_SINGLE_QUOTES = Pattern.compile("'|(?<!\\\\)(?:\\\\\\\\)*+\\\\\\z");
    private static final Pattern SPECIAL_IN_DOUBLE_QUOTES = Pattern.compile("\"|\\$[A-Za-z_{$]|\\\\([nrt\\\\$]|\\z)");
    private static final Pattern SPECIAL_WITHOUT_QUOTES = Pattern.compile("^['\"]| #|\\$[A-Za-z_{$]");

    private LiteralVariables() {}

    /** Changes only the lines that a {@code .env} would read differently. */
    static String asDotEnv(String text) {
        return text.lines().map(LiteralVariables::converted).collect(Collectors.joining("\n"));
    }

    private static String converted(String line) {
        Matcher variable = LITERAL.matcher(line.strip());
        if (!variable.matches()) {
            return line;
        }
        String name = variable.group(1);
        String value = variable.group(3);
        String given = variable.group(2);
        if (keeps(given, value)) {
            // Before a name and behind a quote, a .env allows only the white space of ASCII.
            String padded = given.isEmpty() ? line.stripTrailing() : line;
            return padded.matches("\\s*" + Pattern.quote(line.strip()) + "\\s*") ? line : line.strip();
        }
        return Stream.of("'", "\"", "").filter(quote -> keeps(quote, value)).findFirst()
                .map(quote -> name + "=" + quote + value + quote).orElseGet(() -> escaped(name, value));
    }

    private static boolean keeps(String quote, String value) {
        return switch (quote) {
            case "'" -> !SPECIAL_IN_SINGLE_QUOTES.matcher(value).find();
            case "\"" -> !SPECIAL_IN_DOUBLE_QUOTES.matcher(value).find();
            default -> !SPECIAL_WITHOUT_QUOTES.matcher(value).find() && value.equals(value.strip());
        };
    }

    /** With the blanks, a leader of 1.3.0 postpones commits. Without them, it would deploy the backslashes as a part of the value. */
    private static String escaped(String name, String value) {
        return name + " = \"" + value.replaceAll("[\\\\\"$]", "\\\\$0") + "\"";
    }
}
