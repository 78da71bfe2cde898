package io.osmia.node.internal;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes blanks, quotes and comments that users and editors leave around the value of a setting. */
final class SettingText {

    private static final Set<String> YES = Set.of("true", "yes", "on", "1");
    private static final Set<String> NO = Set.of("false", "no", "off", "0");

    /** White space of all scripts, and invisible characters such as a byte order mark. */
    private static final String BLANK = "[\\s\\p{Z}\\p{Cf}\\p{Cc}]";

    private static final Pattern AROUND = Pattern.compile("^" + BLANK + "+|" + BLANK + "+$");
    private static final Pattern WITHIN = Pattern.compile(BLANK + "+");
    private static final Pattern COMMENT = Pattern.compile("(^|" + BLANK + ")[#;].*$", Pattern.DOTALL);
    private static final Pattern QUOTED = Pattern.compile("[\"'`“”„‘’]([^\"'`“”„‘’]*)[\"'`“”‘’]");
    private static final Pattern BYTES = Pattern.compile("([+-]?\\d+)([kmgt]?)(i?b)?");

    private SettingText() {}

    static String trimmed(String text) {
        return AROUND.matcher(text).replaceAll("");
    }

    /** For words, numbers and addresses: removes a trailing comment, quotes and a trailing semicolon. */
    static String word(String text) {
        String word = trimmed(COMMENT.matcher(text).replaceFirst(""));
        return unquoted(word.endsWith(";") ? word.substring(0, word.length() - 1) : word);
    }

    /** Removes surrounding quotes. */
    static String unquoted(String text) {
        String trimmed = trimmed(text);
        Matcher quoted = QUOTED.matcher(trimmed);
        return quoted.matches() ? trimmed(quoted.group(1)) : trimmed;
    }

    static boolean hasComment(String text) {
        return COMMENT.matcher(text).find();
    }

    static Optional<Boolean> bool(String text) {
        String word = word(text).toLowerCase(Locale.ROOT);
        return YES.contains(word) ? Optional.of(true) : NO.contains(word) ? Optional.of(false) : Optional.empty();
    }

    static OptionalLong whole(String text) {
        try {
            return OptionalLong.of(Long.parseLong(word(text)));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    /** Parses a number of bytes; units are powers of 1024, as on the command line. */
    static OptionalLong bytes(String text) {
        Matcher amount = BYTES.matcher(WITHIN.matcher(word(text)).replaceAll("").toLowerCase(Locale.ROOT));
        if (!amount.matches()) {
            return OptionalLong.empty();
        }
        try {
            int steps = amount.group(2).isEmpty() ? 0 : 1 + "kmgt".indexOf(amount.group(2));
            return OptionalLong.of(Math.multiplyExact(Long.parseLong(amount.group(1)), 1L << (10 * steps)));
        } catch (ArithmeticException | NumberFormatException e) {
            return OptionalLong.empty();
        }
    }
}
