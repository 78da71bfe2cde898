package io.osmia.console.internal.gogo;

import io.osmia.shell.process.ExitCode;
import io.osmia.wire.ClientRole;
import java.util.List;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.jspecify.annotations.Nullable;

/** {@code osmia COMMAND}: runs a line that was written for the command line. */
final class PastedCommand implements Function {
    static final GogoCommands.Command COMMAND =
            new GogoCommands.Command(RegisteredCommands.SCOPE, "osmia", new PastedCommand(), ClientRole.VIEWER);

    @Override
    public @Nullable Object execute(CommandSession session, List<Object> words) throws Exception {
        String name =
                words.isEmpty() ? "help" : String.valueOf(words.getFirst()).replaceFirst("^--(help|version)$", "$1");
        if (name.startsWith("-")) {
            throw new LineRefusal(ExitCode.USAGE,
                    "this shell always connects to its own node; leave out '" + name
                            + "', or write it after the command");
        }
        if (!(session.get(RegisteredCommands.SCOPE + ":" + name) instanceof Function command)) {
            throw new LineRefusal(ExitCode.USAGE, RoleProcessor.console(session).unknown(name));
        }
        return command.execute(session, words.stream().skip(1).toList());
    }
}
