package io.osmia.model;

import java.util.regex.Pattern;

/** Cleans up tokens and keys that users have copied. */
public final class PastedText {

    /** White space and invisible characters, such as a byte order mark. */
    private static final Pattern FOREIGN = Pattern.compile("[\\s\\p{Z}\\p{Cf}]+");

    private PastedText() {}

    /**
     * Removes white space and invisible characters. Copying from a terminal, a mail or a web page adds them, and
     * secrets never contain any.
     */
    public static String plain(String secret) {
        return FOREIGN.matcher(secret).replaceAll("");
    }
}
