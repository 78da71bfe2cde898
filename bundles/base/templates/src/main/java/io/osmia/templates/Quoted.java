package io.osmia.templates;

/** String and character constants with Go's escape sequences. */
final class Quoted {

    private static final String ESCAPES = "abfnrtv\\'\"";
    private static final String MEANINGS = "\u0007\b\f\n\r\t\u000b\\'\"";
    private static final int ASCII = 0x80;

    private Quoted() {}

    /** The index after the closing quote of the constant that begins here. */
    static int end(String text, int start) {
        for (int i = start + 1; i < text.length() && text.charAt(i) != '\n'; i++) {
            if (text.charAt(i) == '\\') {
                i++;
            } else if (text.charAt(i) == text.charAt(start)) {
                return i + 1;
            }
        }
        throw new Fault(start, "a string is not closed");
    }

    static String value(String text, int start) {
        int end = end(text, start) - 1;
        StringBuilder value = new StringBuilder();
        int i = start + 1;
        while (i < end) {
            if (text.charAt(i) != '\\') {
                value.append(text.charAt(i++));
                continue;
            }
            char kind = text.charAt(i + 1);
            int known = ESCAPES.indexOf(kind);
            if (known >= 0) {
                value.append(MEANINGS.charAt(known));
                i += 2;
                continue;
            }
            int from = kind >= '0' && kind <= '7' ? i + 1 : i + 2;
            int to = from + digits(kind);
            value.appendCodePoint(number(text, i, from, Math.min(to, end), kind));
            i = to;
        }
        return value.toString();
    }

    private static int digits(char kind) {
        return switch (kind) {
            case 'x' -> 2;
            case 'u' -> 4;
            case 'U' -> 8;
            default -> 3;
        };
    }

    private static int number(String text, int at, int from, int to, char kind) {
        boolean octal = kind >= '0' && kind <= '7';
        if (!octal && "xuU".indexOf(kind) < 0) {
            throw new Fault(at, "this escape sequence does not exist", text.substring(at, at + 2));
        }
        try {
            int number = to - from < digits(kind) ? -1 : Integer.parseInt(text, from, to, octal ? 8 : 16);
            // Go's \x and octal escapes are bytes, which equal characters only in the ASCII range.
            if (Character.isValidCodePoint(number) && (number < ASCII || kind == 'u' || kind == 'U')) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new Fault(at, "this escape sequence is not a character", text.substring(at, to));
    }
}
