package io.osmia.shell.internal.command;

import io.osmia.wire.ClientRole;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where commands are given: at a command line, where the node they are sent to knows who may do what, or in a shell inside the
 * node, where a role limits them.
 *
 * @param role absent at a command line
 * @param more commands that only this place has
 * @param refusals told the name of each command that is refused
 */
public record Standing(@Nullable ClientRole role, List<Entry> more, Consumer<String> refusals) {

    /** Commands that a text quotes, but those that only a command line has. */
    private static final Pattern COMMANDS_HERE =
            Pattern.compile("'osmia (?!node -|node leave|cluster re|quickstart|shell)");

    public static final Standing COMMAND_LINE = new Standing(null, List.of());

    public Standing {
        more = List.copyOf(more);
    }

    public Standing(@Nullable ClientRole role, List<Entry> more) {
        this(role, more, command -> {});
    }

    public boolean isInNode() {
        return role != null;
    }

    /** An error that tells what to type, as it is typed here. */
    String worded(String message) {
        return isInNode() ? COMMANDS_HERE.matcher(message).replaceAll("'") : message;
    }

    /**
     * @param command its whole name
     * @param needed absent for a command that was given no role
     * @throws Failure when it is not for whoever stands here
     */
    public void check(String command, @Nullable ClientRole needed) {
        ClientRole own = role;
        if (own == null || (needed != null && own.may(needed))) {
            return;
        }
        refusals.accept(command);
        if (needed == null) {
            throw Failure.refused(
                    "'" + command
                            + "' has no role and cannot run in a shell of the node; run osmia commands such as"
                            + " this at the command line, and give commands of plugins the property osmia.command.role");
        }
        throw Failure.refused(
                "'" + command + "' is for the role " + needed.word() + ", and this is a shell of a " + own.word());
    }
}
