package io.osmia.client.text;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/** Numbers from flags, with the flag in the message. */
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

    /** A number from one to another, both included. */
    public static long between(long least, long most, String flag, String text) {
        long number = whole(flag, text);
        if (number < least || number > most) {
            throw new IllegalArgumentException(
                    flag + " takes a whole number from " + least + " to " + most + ", not '" + text + "'");
        }
        return number;
    }

    /**
     * Digits with at most one point between them: no sign, no exponent.
     *
     * @throws NumberFormatException if it is anything else; who asked knows what the number was to be
     */
    static BigDecimal decimal(String text) {
        if (!DECIMAL.matcher(text).matches()) {
            throw new NumberFormatException(text);
        }
        return new BigDecimal(text);
    }
}
