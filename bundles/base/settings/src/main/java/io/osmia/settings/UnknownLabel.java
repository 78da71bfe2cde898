package io.osmia.settings;

/**
 * A label that looks like a setting and has no effect.
 *
 * @param nearMiss whether it resembles a setting, or is one in the wrong place; Osmia's own commands then refuse to add it
 * @param advice the end of {@link #text}
 */
public record UnknownLabel(String key, boolean ofContainer, boolean nearMiss, String advice) {

    private static final int LONGEST_QUOTE = 200;

    public String text() {
        return "unknown " + (ofContainer ? "container label " : "label ") + shortened(key) + "; " + advice;
    }

    static String shortened(String quote) {
        return quote.length() > LONGEST_QUOTE ? quote.substring(0, LONGEST_QUOTE) + "..." : quote;
    }
}
