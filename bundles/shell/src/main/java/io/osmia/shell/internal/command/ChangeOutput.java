package io.osmia.shell.internal.command;

import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import picocli.CommandLine.Option;

/** How a change is reported: a sentence to people, a single word to scripts. */
public final class ChangeOutput {

    @Option(names = {"-q", "--quiet"}, description = "Only ids.")
    private boolean quiet;

    /**
     * @param id of the changed object, for {@code --quiet}
     * @param word what is printed where nobody reads it, on which scripts rely
     * @param sentence what happened, with names
     */
    public void print(NodeConnection session, String id, String word, String sentence) {
        if (isForPeople(session)) {
            Words.print(session.out(), "", VisibleText.line(sentence));
        } else {
            session.out().println(quiet ? id : word);
        }
    }

    /** Whether somebody reads the sentence, so that it may need further questions to the node. */
    public boolean isForPeople(NodeConnection session) {
        return !quiet && AtTerminal.is(session.out());
    }
}
