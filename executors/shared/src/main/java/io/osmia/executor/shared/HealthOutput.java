package io.osmia.executor.shared;

/** The output of a failed health check in the error of its task. */
public final class HealthOutput {

    /** Most characters of the output that are kept, since the error is stored with the task on all managers. */
    private static final int LONGEST = 200;

    private HealthOutput() {}

    /** The text to append to the error: a colon and the start of the output on one line; empty without output. */
    public static String suffix(String output) {
        String line = output.replaceAll("[\\s\\p{Cc}]+", " ").strip();
        if (line.codePointCount(0, line.length()) > LONGEST) {
            line = line.substring(0, line.offsetByCodePoints(0, LONGEST)) + "...";
        }
        return line.isEmpty() ? "" : ": " + line;
    }
}
