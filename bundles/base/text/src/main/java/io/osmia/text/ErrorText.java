package io.osmia.text;

/** Limits the text of an error that goes to a caller, since it may quote a request of any length. */
public final class ErrorText {

    /** In characters. Clients of gRPC take 8 KiB of headers by default, and lose a longer status. */
    private static final int LONGEST = 7_000;

    private ErrorText() {}

    /** Keeps the beginning and the end, which say what has happened and what to do. */
    public static String shortened(String text) {
        return text.length() <= LONGEST ? text
                : text.substring(0, LONGEST / 2) + " [...] " + text.substring(text.length() - LONGEST / 2);
    }
}
