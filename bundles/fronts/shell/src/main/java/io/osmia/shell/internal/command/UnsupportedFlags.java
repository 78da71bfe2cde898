package io.osmia.shell.internal.command;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Implemented by commands that lack some flags of SwarmKit's command line (rule 10.3.3). */
public interface UnsupportedFlags {

    /** The names of the missing flags, as {@code --name}. */
    List<String> unsupportedFlags();

    /** The first word that is a missing flag of the command. */
    static Optional<String> in(CommandSpec command, String... words) {
        if (!(command.userObject() instanceof UnsupportedFlags unsupported)) {
            return Optional.empty();
        }
        for (String word : words) {
            int end = word.indexOf('=');
            String name = end < 0 ? word : word.substring(0, end);
            if (unsupported.unsupportedFlags().contains(name)) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }
}
