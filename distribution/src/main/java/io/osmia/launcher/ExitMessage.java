package io.osmia.launcher;

import io.osmia.embed.NodeState;
import io.osmia.text.Terminal;
import io.osmia.text.VisibleText;
import java.io.PrintStream;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;

/**
 * Prints the reason why the node has failed as the last line, after everything that its components log while they stop.
 */
final class ExitMessage {

    private ExitMessage() {}

    /** Ends the log. Does nothing when the node was told to stop. */
    static void say(NodeState end, PrintStream err) {
        if (!end.failure().isEmpty()) {
            Logging.end();
            say(VisibleText.line(end.failure()), err);
        }
    }

    static void say(@Nullable String failure, PrintStream err) {
        Terminal.error(err, Journal.lines(Level.SEVERE, "osmia node: " + failure));
    }
}
