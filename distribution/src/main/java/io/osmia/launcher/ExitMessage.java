package io.osmia.launcher;

import io.osmia.text.Terminal;
import io.osmia.text.VisibleText;
import java.io.PrintStream;
import java.util.function.BooleanSupplier;

/**
 * Prints the reason why the node has failed as the last line, after everything that its components log while they stop.
 */
final class ExitMessage {

    /** System property in which a bundle that stops the framework stores the reason. */
    static final String EXIT_REASON = "osmia.exit.reason";

    /** System property that the node sets when its start is complete. */
    static final String READY = "osmia.ready";

    private ExitMessage() {}

    /**
     * Wraps standard output, and discards it once the node has failed or was stopped before it was ready. Declarative
     * Services reports there each component that loses its services during its start; these reports would hide the
     * reason, or look like a fault.
     */
    static PrintStream untilThen(PrintStream out, BooleanSupplier toldToStop) {
        return new PrintStream(out, true, out.charset()) {
            @Override
            public void write(byte[] bytes, int from, int length) {
                boolean brokenOff = toldToStop.getAsBoolean() && System.getProperty(READY) == null;
                if (System.getProperty(EXIT_REASON) == null && !brokenOff) {
                    super.write(bytes, from, length);
                }
            }
        };
    }

    /** Ends the log. Does nothing when the node was told to stop. */
    static void say(PrintStream err) {
        String reason = System.getProperty(EXIT_REASON);
        if (reason != null) {
            Logging.end();
            Terminal.error(err, "osmia node: " + VisibleText.line(reason));
        }
    }
}
