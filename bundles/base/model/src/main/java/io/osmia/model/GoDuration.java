package io.osmia.model;

import com.google.protobuf.Duration;
import io.osmia.wire.Times;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations as Go writes them: {@code 1h30m}, {@code 500ms}, {@code 1.5s}. */
public final class GoDuration {

    private static final long SECOND = 1_000_000_000L;
    private static final Map<String, Long> NANOS = Map.of(
            "ns", 1L, "us", 1_000L, "µs", 1_000L, "ms", 1_000_000L, "s", SECOND, "m", 60 * SECOND, "h", 3600 * SECOND);

    /** Six digits of hours still fit into a long. */
    private static final Pattern PLAIN = Pattern.compile("([0-9]{1,6})([a-z]+)");

    private GoDuration() {}

    /** Parses a duration; a negative one is refused. */
    public static Duration parse(String text) {
        if (text.startsWith("-")) {
            throw new IllegalArgumentException("invalid duration '" + text + "': it is negative");
        }
        String rest = text.startsWith("+") ? text.substring(1) : text;
        long total = rest.equals("0") ? 0 : nanos(rest, text);
        return Duration.newBuilder().setSeconds(total / SECOND).setNanos((int) (total % SECOND)).build();
    }

    /** The usual form avoids BigDecimal, whose initialization takes a twentieth of a command. */
    private static long nanos(String rest, String text) {
        Matcher plain = PLAIN.matcher(rest);
        if (plain.matches() && NANOS.get(plain.group(2)) instanceof Long unit) {
            return Long.parseLong(plain.group(1)) * unit;
        }
        return exact(sum(rest, text), text);
    }

    private static BigDecimal sum(String rest, String text) {
        BigDecimal sum = BigDecimal.ZERO;
        int at = 0;
        while (at < rest.length() || at == 0) {
            int unitStart = at;
            while (unitStart < rest.length() && isNumeric(rest.charAt(unitStart))) {
                unitStart++;
            }
            int unitEnd = unitStart;
            while (unitEnd < rest.length() && !isNumeric(rest.charAt(unitEnd))) {
                unitEnd++;
            }
            Long unit = NANOS.get(rest.substring(unitStart, unitEnd));
            if (unit == null || unitStart == at) {
                throw invalid(text);
            }
            sum = sum.add(number(rest.substring(at, unitStart), text).multiply(BigDecimal.valueOf(unit)));
            at = unitEnd;
        }
        return sum;
    }

    private static boolean isNumeric(char c) {
        return (c >= '0' && c <= '9') || c == '.';
    }

    private static BigDecimal number(String digits, String text) {
        try {
            return new BigDecimal(digits);
        } catch (NumberFormatException e) {
            throw invalid(text);
        }
    }

    private static long exact(BigDecimal nanos, String text) {
        try {
            return nanos.setScale(0, RoundingMode.DOWN).longValueExact();
        } catch (ArithmeticException e) {
            throw invalid(text);
        }
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException(
                "invalid duration '" + text + "', write it like 500ms, 1m30s or 720h (there is no unit for days)");
    }

    /** The shortest form, such as {@code 1m30s}. */
    public static String format(Duration duration) {
        java.time.Duration time = Times.of(duration);
        String text = time.toString().substring(2).toLowerCase(Locale.ROOT);
        return text;
    }
}
