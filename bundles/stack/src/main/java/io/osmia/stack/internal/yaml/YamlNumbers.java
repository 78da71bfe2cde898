package io.osmia.stack.internal.yaml;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Numbers as the YAML library of the {@code docker} command reads and prints them. */
public final class YamlNumbers {

    private static final int LONGEST = 100;
    private static final Pattern INTEGER =
            Pattern.compile("([-+]?)(?:0[xX](\\p{XDigit}+)|0[oO]?([0-7]+)|0[bB]([01]+)|(0|[1-9][0-9]*))");
    private static final List<Integer> RADIX_OF_GROUP = List.of(0, 0, 16, 8, 2, 10);
    private static final Pattern FLOAT = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
    private static final Pattern NOT_FINITE = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");

    /** Go prints a float without an exponent if that would be in this range. */
    private static final int LEAST_PLAIN_EXPONENT = -4;
    private static final int MOST_PLAIN_EXPONENT = 5;

    private YamlNumbers() {}

    /** A leading zero means octal, as in {@code mode: 0440}. */
    static Optional<Long> integer(String text) {
        return whole(text).filter(number -> number.bitLength() < Long.SIZE).map(BigInteger::longValue);
    }

    static boolean isInteger(String text) {
        return whole(text).filter(number -> number.bitLength() <= Long.SIZE).isPresent();
    }

    /** The scalar without a tag that means the same as this one with {@code !!float}. Empty if it is no number. */
    static Optional<String> asFloat(String text) {
        if (isInteger(text)) {
            return Optional.of(reprinted(reprinted(text) + ".0"));
        }
        return FLOAT.matcher(digits(text)).matches() || NOT_FINITE.matcher(text).matches() ? Optional.of(text)
                : Optional.empty();
    }

    /** The text that a scalar without quotes becomes: {@code 1.10} is {@code 1.1}, {@code 022} is {@code 18}. */
    public static String reprinted(String text) {
        Optional<BigInteger> whole = whole(text).filter(number -> number.bitLength() <= Long.SIZE);
        if (whole.isPresent()) {
            return whole.get().toString();
        }
        String digits = digits(text);
        double number = FLOAT.matcher(digits).matches() ? Double.parseDouble(digits) : Double.NaN;
        if (!Double.isFinite(number)) {
            return text;
        }
        BigDecimal decimal = BigDecimal.valueOf(number).stripTrailingZeros();
        int exponent = decimal.precision() - decimal.scale() - 1;
        return exponent >= LEAST_PLAIN_EXPONENT && exponent <= MOST_PLAIN_EXPONENT
                ? decimal.toPlainString()
                : decimal.movePointLeft(exponent).stripTrailingZeros().toPlainString()
                        + String.format(Locale.ROOT, "e%+03d", exponent);
    }

    private static Optional<BigInteger> whole(String text) {
        Matcher match = INTEGER.matcher(digits(text));
        return !match.matches() ? Optional.empty()
                : IntStream.range(2, RADIX_OF_GROUP.size())
                        .filter(group -> match.group(group) != null)
                        .mapToObj(
                                group -> new BigInteger(match.group(1) + match.group(group), RADIX_OF_GROUP.get(group)))
                        .findFirst();
    }

    private static String digits(String text) {
        return text.length() > LONGEST || text.startsWith("_") ? "" : text.replace("_", "");
    }
}
