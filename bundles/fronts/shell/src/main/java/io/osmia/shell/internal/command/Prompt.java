package io.osmia.shell.internal.command;

import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.TableSource;
import io.osmia.text.Terminal;
import io.osmia.text.VisibleText;
import java.io.IOException;
import java.io.InputStream;

/** Tells a person that a command waits for standard input, and asks questions. */
public final class Prompt {

    private Prompt() {}

    public static boolean hasPerson(NodeConnection session) {
        InputStream in = session.surroundings().in();
        boolean typed = in instanceof TableSource pipe ? !pipe.isPiped() : in.equals(System.in) && Terminal.is(0);
        return typed && AtTerminal.is(session.err());
    }

    /** Only for a session with a person. */
    public static boolean agrees(NodeConnection session) {
        session.err().print(VisibleText
                .line("Go on" + session.remoteName().map(" in the cluster "::concat).orElse("") + "? [y/N] "));
        session.err().flush();
        return readLine(session.surroundings().in()).matches("(?i)\\s*y(es)?\\s*");
    }

    /** Without a buffer, which would take the input of the next command. */
    private static String readLine(InputStream in) {
        StringBuilder line = new StringBuilder();
        try {
            for (int next = in.read(); next >= 0 && next != '\n' && next != '\r'; next = in.read()) {
                line.append((char) next);
            }
            return line.toString();
        } catch (IOException e) {
            return "";
        }
    }

    /** Prints nothing when the input comes from a pipe or a file. */
    public static void forInput(NodeConnection session, String what) {
        if (hasPerson(session)) {
            session.err().println("Type the " + what + ", then Ctrl-D on an empty line, or twice for no line end.");
            session.err().flush();
        }
    }
}
