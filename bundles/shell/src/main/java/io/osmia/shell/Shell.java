package io.osmia.shell;

import io.osmia.shell.internal.command.CommandContext;
import io.osmia.shell.internal.command.CommandRunner;

/** Runs one command of the command line. */
public final class Shell {

    private final Surroundings surroundings;

    public Shell(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    /** Runs the command that the words name; errors are one line on standard error. Returns the exit code. */
    public int run(String... words) {
        return new CommandRunner(surroundings, CommandContext.COMMAND_LINE).run(words);
    }
}
