package io.osmia.client.text;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/** Parses numbers. The parameter {@code flag} names the value in the error message. */
public final class Numbers {

    private static final Pattern DECIMAL = Pattern.compile("\\d+(\\.\\d*)?|\\.\\d+");

    private Numbers() {}

    public static long count(String flag, String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(flag + " takes a whole number that is not negative, not '" + text + "'");
        }
    }

    public static long whole(String flag, String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(flag + " takes a whole number, not '" + text + "'");
        }
    }

    /** A whole number from {@code least} to {@code most}, both included. */
    public static long between(long least, long most, String flag, String text) {
        long number = whole(flag, text);
        if (number < least || number > most) {
            throw new IllegalArgumentException(
                    flag + " takes a whole number from " + least + " to " + most + ", not '" + text + "'");
        }
        return number;
    }

    /**
     * Parses digits with at most one decimal point: no sign, no exponent.
     *
     * @throws NumberFormatException for any other text; the caller words the message
     */
    static BigDecimal decimal(String text) {
        if (!DECIMAL.matcher(text).matches()) {
            throw new NumberFormatException(text);
        }
        return new BigDecimal(text);
    }
}
