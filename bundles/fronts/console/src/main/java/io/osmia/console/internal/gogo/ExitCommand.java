package io.osmia.console.internal.gogo;

import io.osmia.wire.ClientRole;
import java.util.List;
import java.util.OptionalInt;
import org.apache.felix.gogo.runtime.SyntaxError;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;

/** {@code exit [CODE]}: ends a script or a session, also from inside a block. */
final class ExitCommand implements Function {

    static final GogoCommands.Command COMMAND = new GogoCommands.Command(LanguageCommands.SCOPE, "exit",
            new ExitCommand(), ClientRole.VIEWER,
            () -> "exit [CODE] - ends the script or the session; without CODE, with that of the last command",
            position -> List.of());

    private static final int HIGHEST_CODE = 255;

    /** Unwinds the blocks around the command. */
    static final class Exit extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Exit() {
            super("'exit' has no effect in a pipe, unless it is the last command");
        }
    }

    @Override
    public Object execute(CommandSession session, List<Object> words) {
        RoleProcessor.console(session).exitWith(words.isEmpty() ? OptionalInt.empty() : OptionalInt.of(code(words)));
        throw new Exit();
    }

    private static int code(List<Object> words) {
        String code = String.valueOf(words.getFirst());
        if (words.size() > 1 || !code.matches("[0-9]{1,3}") || Integer.parseInt(code) > HIGHEST_CODE) {
            throw new SyntaxError(0, 0, "'exit' takes one number from 0 to " + HIGHEST_CODE);
        }
        return Integer.parseInt(code);
    }
}
