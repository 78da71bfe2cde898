package io.osmia.text;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects terminals, and wraps text for them. */
public final class Terminal {

    /** Columns of a terminal, unless it is known to have more. */
    public static final int USUAL_WIDTH = 80;

    private static final int STANDARD_ERROR = 2;
    private static final int FILE_TYPE = 0170000;
    private static final int CHARACTER_DEVICE = 0020000;

    /** A quoted command stays whole, so that it can be copied. */
    private static final Pattern WORD = Pattern.compile("(?<!\\S)\\(?'[^']*'\\S*|\\S+");

    private Terminal() {}

    /** Whether this file descriptor is a terminal. Java only tells whether input and output both are terminals. */
    public static boolean is(int descriptor) {
        try {
            String file = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString();
            return file.startsWith("/dev/pts/") || file.startsWith("/dev/tty") || file.equals("/dev/console");
        } catch (IOException withoutProc) {
            return isDevice(Path.of("/dev/fd/" + descriptor));
        }
    }

    /** For macOS. The only other character device that people redirect to is {@code /dev/null}. */
    static boolean isDevice(Path file) {
        try {
            return Files.getAttribute(file, "unix:mode") instanceof Integer mode
                    && (mode & FILE_TYPE) == CHARACTER_DEVICE
                    && !Files.getAttribute(file, "unix:rdev")
                            .equals(Files.getAttribute(Path.of("/dev/null"), "unix:rdev"));
        } catch (IOException | UnsupportedOperationException closed) {
            return false;
        }
    }

    /** Whether standard error is a terminal. */
    public static boolean isStandardError() {
        return is(STANDARD_ERROR);
    }

    /** Prints a message on standard error: one line, or several short ones at a terminal. */
    public static void error(PrintStream err, String message) {
        err.println(isStandardError() ? fold(message, USUAL_WIDTH) : message);
    }

    /** Breaks the text between words, so that a line is longer than {@code columns} only if a single word is. */
    public static String fold(String text, int columns) {
        if (text.length() <= columns) {
            return text;
        }
        StringBuilder folded = new StringBuilder();
        int column = 0;
        for (Matcher word = WORD.matcher(text); word.find();) {
            int length = word.end() - word.start();
            if (column > 0) {
                boolean fits = column + 1 + length <= columns;
                folded.append(fits ? ' ' : '\n');
                column = fits ? column + 1 : 0;
            }
            folded.append(word.group());
            column += length;
        }
        return folded.toString();
    }
}
