package io.osmia.shell.internal.machines;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Prompt;
import picocli.CommandLine.Option;

/** {@code --plan} and {@code --yes}, for the commands that print their plan before they change machines. */
final class Consent {

    @Option(names = "--plan", description = "Only show the plan.")
    private boolean planOnly;

    @Option(names = {"-y", "--yes"}, description = "Skip the confirmation. Implied without a terminal.")
    private boolean agreed;

    boolean isPlanOnly() {
        return planOnly;
    }

    void ask(NodeConnection session) {
        session.out().flush();
        if (!agreed && Prompt.hasPerson(session) && !Prompt.agrees(session)) {
            throw Failure.refused("nothing was changed");
        }
        session.err().flush();
    }
}
