package io.osmia.addon.git;

import java.util.regex.Pattern;

/** Removes the parts of values that releases up to 1.2.0 have quoted in stored warnings and refusals. */
final class OlderMessages {

    /** The words before a quote. The end of the quote is not known, since a password may have any character. */
    private static final Pattern QUOTE = Pattern.compile("(?s)(variables that are not set and count as empty: "
            + "|is a number, and becomes |there is no anchor &|the tag !|: '\\$\\{(?=.*' is not of the form)"
            + "|the name '(?=.*' has a blank)).*");

    private OlderMessages() {}

    static String withoutValues(String message) {
        return QUOTE.matcher(message).replaceFirst("$1***");
    }
}
