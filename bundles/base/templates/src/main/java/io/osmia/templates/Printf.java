package io.osmia.templates;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats values with the verbs of Go's package fmt. As in Go, a verb that does not fit its value is reported in the
 * result. Formats that only Go supports cause a {@link Fault}.
 */
final class Printf {

    private static final Pattern VERB =
            Pattern.compile("%([-+# 0]*)([0-9]{0,3})(?:\\.([0-9]{0,3}))?(?:\\[([0-9]{1,3})])?(.|$)", Pattern.DOTALL);

    private Printf() {}

    static String format(int at, String format, List<Object> values, Budget budget) {
        Output result = new Output(budget);
        Matcher verb = VERB.matcher(format);
        int done = 0;
        int used = 0;
        boolean reordered = false;
        while (verb.find(done)) {
            result.append(at, format.substring(done, verb.start()));
            done = verb.end();
            String letter = verb.group(5);
            if (!letter.isEmpty() && "0123456789*[".contains(letter)) {
                throw new Fault(at, "printf takes a verb as %-8.3[1]s, with numbers up to 999 and without *");
            }
            if (verb.group(4) != null) {
                used = Integer.parseInt(verb.group(4)) - 1;
                reordered = true;
                if (used < 0 || used >= values.size()) {
                    throw new Fault(at, "printf has no argument with this number");
                }
            }
            if (letter.equals("%")) {
                result.append(at, "%");
            } else if (letter.isEmpty()) {
                result.append(at, "%!(NOVERB)");
            } else if (used == values.size()) {
                result.append(at, "%!" + letter + "(MISSING)");
            } else {
                Object value = values.get(used++);
                // With indexes, a format can read a long value many times and write little.
                budget.characters(at, reordered ? Functions.weight(value) : 0);
                result.append(at, padded(verb, one(at, verb, letter.charAt(0), value)));
            }
            if (done == format.length()) {
                break;
            }
        }
        result.append(at, format.substring(done));
        return rest(at, result, reordered ? List.of() : values.subList(used, values.size()));
    }

    private static String rest(int at, Output result, List<Object> unused) {
        if (!unused.isEmpty()) {
            result.append(at, "%!(EXTRA ");
            for (int i = 0; i < unused.size(); i++) {
                result.append(at, (i == 0 ? "" : ", ") + Texts.type(unused.get(i)) + "=").append(at,
                        Texts.of(unused.get(i)));
            }
            result.append(at, ")");
        }
        return result.toString();
    }

    private static String padded(Matcher verb, String text) {
        int width = verb.group(2).isEmpty() ? 0 : Integer.parseInt(verb.group(2));
        int missing = Math.max(0, width - text.codePointCount(0, text.length()));
        if (verb.group(1).contains("-")) {
            return text + " ".repeat(missing);
        }
        if (!verb.group(1).contains("0")) {
            return " ".repeat(missing) + text;
        }
        int sign = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
        return text.substring(0, sign) + "0".repeat(missing) + text.substring(sign);
    }

    private static String one(int at, Matcher verb, char letter, Object value) {
        String flags = verb.group(1);
        int precision = verb.group(3) == null ? -1 : verb.group(3).isEmpty() ? 0 : Integer.parseInt(verb.group(3));
        if (letter == 'T' && !(value instanceof Fields)) {
            return Texts.type(value);
        }
        if (!fits(letter, value)) {
            return "%!" + letter + "(" + Texts.type(value) + "=" + Texts.of(value) + ")";
        }
        if (flags.contains("#") || (flags.contains("+") && (letter == 'q' || value instanceof Fields))) {
            throw unsupported(at);
        }
        String sign = flags.contains("+") && letter != 'v' ? "+" : flags.contains(" ") ? " " : "";
        return switch (value) {
            case Long number -> whole(at, letter, number, sign, precision);
            case Double number when "feE".indexOf(letter) >= 0 -> String.format(
                    Locale.ROOT, "%" + sign + "." + (precision < 0 ? 6 : precision) + letter, number);
            case Double number when "gv".indexOf(letter) >= 0 && precision < 0 ->
                (number < 0 ? "" : sign) + Texts.of(number);
            case Boolean truth -> truth.toString();
            case String text when letter == 's' || letter == 'v' -> shortened(text, precision);
            case String text when letter == 'q' -> Texts.quoted(shortened(text, precision));
            case String text -> hexadecimal(text, letter, flags.contains(" ") ? " " : "", precision);
            case Object any when !(any instanceof Double) && "sv".indexOf(letter) >= 0 && precision < 0 ->
                Texts.of(any);
            default -> throw unsupported(at);
        };
    }

    /** Whether Go has this verb for the value. It applies the verb of a map or struct to the elements. */
    private static boolean fits(char letter, Object value) {
        String verbs = switch (value) {
            case Long _ -> "vdboOxXcqU";
            case Double _ -> "vbeEfFgGxX";
            case Boolean _ -> "vt";
            default -> "vsqxXT";
        };
        return verbs.indexOf(letter) >= 0;
    }

    private static String whole(int at, char letter, long number, String sign, int precision) {
        if (letter == 'c' || letter == 'q') {
            String character =
                    Character.toString(number >= 0 && number <= Character.MAX_CODE_POINT ? (int) number : 0xfffd);
            return letter == 'c' ? character : "'" + Texts.escaped(character, '\'') + "'";
        }
        int radix = switch (letter) {
            case 'b' -> 2;
            case 'o' -> 8;
            case 'd', 'v' -> 10;
            case 'x', 'X' -> 16;
            default -> throw unsupported(at);
        };
        String digits = number == 0 && precision == 0 ? "" : Long.toString(number, radix).replace("-", "");
        return (number < 0 ? "-" : sign) + "0".repeat(Math.max(0, precision - digits.length()))
                + (letter == 'X' ? digits.toUpperCase(Locale.ROOT) : digits);
    }

    /** The precision counts bytes here. */
    private static String hexadecimal(String text, char letter, String delimiter, int precision) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        HexFormat hex = HexFormat.ofDelimiter(delimiter);
        return (letter == 'X' ? hex.withUpperCase() : hex)
                .formatHex(bytes, 0, precision < 0 ? bytes.length : Math.min(precision, bytes.length));
    }

    /** The error does not quote the format, which may come from a secret. */
    private static Fault unsupported(int at) {
        return new Fault(at, "printf does not support this verb or flag for this value");
    }

    private static String shortened(String text, int precision) {
        return precision < 0 || text.codePointCount(0, text.length()) <= precision
                ? text
                : text.substring(0, text.offsetByCodePoints(0, precision));
    }
}
