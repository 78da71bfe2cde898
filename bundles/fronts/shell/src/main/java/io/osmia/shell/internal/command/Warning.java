package io.osmia.shell.internal.command;

import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;

/** A message on standard error about something that does not make the command fail. */
public final class Warning {

    private Warning() {}

    public static void print(NodeConnection session, String text) {
        // The calls of a large deployment end on several threads.
        synchronized (session) {
            Words.print(session.err(), "osmia: ", VisibleText.line("warning: " + text));
            session.err().flush();
        }
    }
}
