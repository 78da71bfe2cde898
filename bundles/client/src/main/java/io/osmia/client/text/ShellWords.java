package io.osmia.client.text;

import io.osmia.text.QuotedWords;
import java.util.List;

/** Divides a line into words by the quotes and backslashes of a POSIX shell. Nothing is expanded. */
public final class ShellWords {

    private ShellWords() {}

    /** @param flag names the line in the error message */
    public static List<String> of(String flag, String line) {
        return QuotedWords.of(flag, line);
    }
}
