package io.osmia.templates;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Values as Go prints them. */
final class Texts {

    private static final int LARGEST_PLAIN = 6;
    private static final int SMALLEST_PLAIN = -4;

    private Texts() {}

    static String of(Object value) {
        return switch (value) {
            case Double number -> number(number);
            case Map<?, ?> map -> new TreeMap<>(map).entrySet().stream()
                    .map(entry -> entry.getKey() + ":" + of(entry.getValue()))
                    .collect(Collectors.joining(" ", "map[", "]"));
            case Fields fields -> fields.byName().values().stream()
                    .map(Texts::of)
                    .collect(Collectors.joining(" ", "{", "}"));
            default -> value.toString();
        };
    }

    /** Decodes UTF-8; throws a fault with this reason for invalid bytes. */
    static String decoded(int at, ByteBuffer bytes, String reason) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException e) {
            throw new Fault(at, reason);
        }
    }

    /** The fewest digits that parse back to the number. */
    private static String number(double number) {
        if (!Double.isFinite(number)) {
            return Double.isNaN(number) ? "NaN" : number > 0 ? "+Inf" : "-Inf";
        }
        if (number == 0) {
            return "0";
        }
        BigDecimal digits = new BigDecimal(Double.toString(number)).stripTrailingZeros();
        int exponent = digits.precision() - digits.scale() - 1;
        if (exponent >= SMALLEST_PLAIN && exponent < LARGEST_PLAIN) {
            return digits.toPlainString();
        }
        String mantissa = digits.movePointLeft(exponent).stripTrailingZeros().toPlainString();
        return String.format(Locale.ROOT, "%se%+03d", mantissa, exponent);
    }

    /** The name of the value's type in Go. */
    static String type(Object value) {
        return switch (value) {
            case String text -> "string";
            case Long number -> "int";
            case Double number -> "float64";
            case Boolean truth -> "bool";
            case Map<?, ?> map -> "map[string]string";
            default -> "struct";
        };
    }

    /** The text in double quotes, with the escape sequences of Go. */
    static String quoted(String text) {
        return '"' + escaped(text, '"') + '"';
    }

    static String escaped(String text, char quote) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(c -> {
            int known = "\u0007\b\f\n\r\t\u000b\\".indexOf(c);
            if (known >= 0) {
                escaped.append('\\').append("abfnrtv\\".charAt(known));
            } else if (c == quote) {
                escaped.append('\\').append(quote);
            } else if (c < ' ' || c == 0x7f) {
                escaped.append(String.format(Locale.ROOT, "\\x%02x", c));
            } else if (c == ' ' || isPrintable(c)) {
                escaped.appendCodePoint(c);
            } else {
                escaped.append(String.format(Locale.ROOT, c > 0xffff ? "\\U%08x" : "\\u%04x", c));
            }
        });
        return escaped.toString();
    }

    static boolean isPrintable(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL, Character.FORMAT, Character.SURROGATE, Character.PRIVATE_USE, Character.UNASSIGNED,
                    Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SPACE_SEPARATOR ->
                false;
            default -> true;
        };
    }
}
