package io.osmia.client.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats sizes, CPU amounts and ratios. */
public final class Amount {

    /** The advice for a size that is refused as too small. */
    public static final String UNIT_ADVICE = "a number without a unit means bytes; add k, m, g or t, as in 512m or 2g";

    private static final String UNITS = "kmgtp";
    private static final Pattern SIZE =
            Pattern.compile("(\\d+(?:\\.\\d*)?|\\.\\d+)\\s*(?:([kmgtp])(?:i?b)?|b)?", Pattern.CASE_INSENSITIVE);
    private static final String[] IEC = {"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};
    private static final int CPU_DECIMALS = 9;
    private static final int STEP = 1024;

    private Amount() {}

    /** Bytes from a text such as {@code 512m} or {@code 1.5GiB}; units are powers of 1024. */
    public static long bytes(String text) {
        Matcher size = SIZE.matcher(text.strip());
        if (!size.matches()) {
            throw new IllegalArgumentException("invalid size: '" + text + "', write it like 512m or 2g");
        }
        int power = size.group(2) == null ? 0 : UNITS.indexOf(size.group(2).toLowerCase(Locale.ROOT)) + 1;
        BigDecimal number = Numbers.decimal(size.group(1));
        BigDecimal bytes = number.multiply(BigDecimal.valueOf(STEP).pow(power));
        // Half a byte would be rounded to 0, which means no limit.
        boolean isFraction = power == 0 && bytes.stripTrailingZeros().scale() > 0;
        if (isFraction || (bytes.signum() > 0 && bytes.compareTo(BigDecimal.ONE) < 0)) {
            throw new IllegalArgumentException(
                    "invalid size: '" + text + "' is not a whole number of bytes; add a unit, as in " + number + "g");
        }
        try {
            return bytes.setScale(0, RoundingMode.DOWN).longValueExact();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("invalid size: '" + text + "' is too large");
        }
    }

    /** Billionths of a core from a decimal number of cores (rule 10.3.3). */
    public static long nanoCpus(String text) {
        try {
            BigDecimal cores = Numbers.decimal(text);
            if (cores.stripTrailingZeros().scale() > CPU_DECIMALS) {
                throw new IllegalArgumentException("CPU value cannot have more than 9 decimal places: " + text);
            }
            return cores.movePointRight(CPU_DECIMALS).longValueExact();
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException("invalid cpu: " + text);
        }
    }

    /**
     * A number from 0 to 1.
     *
     * @param flag names the value in the error message
     */
    public static float ratio(String flag, String text) {
        try {
            BigDecimal ratio = Numbers.decimal(text);
            if (ratio.compareTo(BigDecimal.ONE) <= 0) {
                return ratio.floatValue();
            }
        } catch (NumberFormatException notANumber) {
            // Reported below, like a number out of range.
        }
        throw new IllegalArgumentException(flag + " takes a number from 0 to 1, not '" + text + "'");
    }

    /** Formats billionths of a core as a decimal number of cores, without trailing zeros. */
    public static String cores(long nanoCpus) {
        return BigDecimal.valueOf(nanoCpus, CPU_DECIMALS).stripTrailingZeros().toPlainString();
    }

    /** Bytes with an IEC unit, such as {@code 1.5 GiB}. */
    public static String size(long bytes) {
        BigDecimal value = BigDecimal.valueOf(bytes);
        int unit = 0;
        while (value.abs().compareTo(BigDecimal.valueOf(STEP)) >= 0 && unit < IEC.length - 1) {
            value = value.divide(BigDecimal.valueOf(STEP));
            unit++;
        }
        return value.setScale(1, RoundingMode.HALF_UP).stripTrailingZeros().toPlainString() + " " + IEC[unit];
    }
}
