package io.osmia.shell.internal.command;

import io.osmia.shell.internal.filter.TableSource;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.text.Terminal;
import java.io.InputStream;

/** Tells a person that a command waits for standard input. */
public final class Prompt {

    private Prompt() {}

    /** Prints nothing when the input comes from a pipe or a file. */
    public static void forInput(NodeConnection session, String what) {
        InputStream in = session.surroundings().in();
        boolean typed = in instanceof TableSource pipe ? !pipe.isPiped() : in.equals(System.in) && Terminal.is(0);
        if (typed && AtTerminal.is(session.err())) {
            session.err().println("Type the " + what + ", then Ctrl-D on an empty line, or twice for no line end.");
            session.err().flush();
        }
    }
}
