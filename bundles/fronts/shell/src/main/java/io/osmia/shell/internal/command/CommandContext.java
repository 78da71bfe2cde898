package io.osmia.shell.internal.command;

import io.osmia.wire.ClientRole;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The context in which commands run: the command line, where only the manager checks rights, or a shell inside a node, where the
 * session's role also limits the commands.
 *
 * @param role null on the command line
 * @param more additional commands of this context
 * @param refusals receives the name of each refused command
 */
public record CommandContext(@Nullable ClientRole role, List<Entry> more, Consumer<String> refusals) {

    /** Matches the start of a command that a message quotes, unless only the command line has that command. */
    private static final Pattern COMMANDS_HERE =
            Pattern.compile(
                    "'osmia (?!node -|node leave|node add|context|cluster upgrade|cluster re|dashboard|quickstart|shell)");

    /** The changing commands that a deployer has inside a node. Others, such as 'stack deploy', would read the node's files. */
    private static final Pattern OF_DEPLOYERS =
            Pattern.compile("(osmia )?(service (scale|restart|run)|(service|stack) (promote|rollback)|task exec"
                    + "|(service|stack|task|network|secret|config|volume) rm)");

    public static final CommandContext COMMAND_LINE = new CommandContext(null, List.of());

    public CommandContext {
        more = List.copyOf(more);
    }

    public CommandContext(@Nullable ClientRole role, List<Entry> more) {
        this(role, more, command -> {});
    }

    public CommandContext with(List<Entry> commands) {
        return new CommandContext(role, Stream.concat(more.stream(), commands.stream()).toList(), refusals);
    }

    public boolean isInNode() {
        return role != null;
    }

    /** Drops "osmia" from the commands that a message quotes, if the message is shown inside a node. */
    public String worded(String message) {
        return isInNode() ? COMMANDS_HERE.matcher(message).replaceAll("'") : message;
    }

    /**
     * @param command the qualified name of the command
     * @param needed null for a command that declares no role
     * @throws Failure if the session's role may not run the command
     */
    public void check(String command, @Nullable ClientRole needed) {
        ClientRole own = role;
        if (own == null || (needed != null && own.may(needed))) {
            return;
        }
        if (own == ClientRole.DEPLOYER && needed != null && OF_DEPLOYERS.matcher(command).matches()) {
            return;
        }
        refusals.accept(command);
        if (needed == null) {
            boolean ofAPlugin = command.contains(":") && !command.startsWith("osmia:");
            throw Failure.refused(ofAPlugin ? "'" + command
                    + "' has no role and cannot run in a shell of the node; its service needs the property osmia.command.role"
                    : "'" + command.replace("osmia:", "")
                            + "' cannot run in a shell of the node; run it at the command line");
        }
        throw Failure.refused(
                "'" + command + "' needs the role " + needed.word() + ", and you have the role " + own.word());
    }
}
