package io.osmia.templates;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.IntFunction;

/** The escaping of Go's template functions {@code html}, {@code js} and {@code urlquery}. */
final class Escapes {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private Escapes() {}

    static String apply(int at, String text, IntFunction<String> escape, Budget budget) {
        Output result = new Output(budget);
        text.codePoints().forEach(c -> result.append(at, escape.apply(c)));
        return result.toString();
    }

    static String html(int c) {
        return switch (c) {
            case 0 -> "\ufffd";
            case '"' -> "&#34;";
            case '\'' -> "&#39;";
            case '&' -> "&amp;";
            case '<' -> "&lt;";
            case '>' -> "&gt;";
            default -> Character.toString(c);
        };
    }

    static String js(int c) {
        if (c == '\\' || c == '\'' || c == '"') {
            return "\\" + Character.toString(c);
        }
        boolean plain = c < 0x80 ? c >= ' ' && "<>&=".indexOf(c) < 0 : Texts.isPrintable(c);
        return plain ? Character.toString(c) : "\\u" + HEX.toHexDigits(c, c > 0xfffff ? 6 : c > 0xffff ? 5 : 4);
    }

    static String urlquery(int c) {
        String character = Character.toString(c);
        if (c < 0x80 && (Character.isLetterOrDigit(c) || "-_.~".indexOf(c) >= 0)) {
            return character;
        }
        return c == ' ' ? "+" : HEX.withPrefix("%").formatHex(character.getBytes(StandardCharsets.UTF_8));
    }
}
