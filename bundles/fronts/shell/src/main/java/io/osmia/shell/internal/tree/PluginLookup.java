package io.osmia.shell.internal.tree;

import io.grpc.StatusRuntimeException;
import io.osmia.client.connect.NotReachableException;
import io.osmia.shell.internal.addon.AddedCommands;
import io.osmia.shell.internal.command.CommandContext;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.GlobalOptions;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.process.Surroundings;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;

/** Adds the commands of plugins to a context. Built-in commands do not wait for that. */
public final class PluginLookup {

    private PluginLookup() {}

    /** The context in which to parse the words. */
    public static CommandContext contextFor(Surroundings surroundings, CommandContext context, String... words) {
        boolean version = words.length == 1 && Set.of("-V", "--version").contains(words[0]);
        if (version || isBuiltIn(context, words)) {
            return context;
        }
        return context.with(commands(connection(surroundings, words)));
    }

    private static boolean isBuiltIn(CommandContext context, String... words) {
        int first = GlobalOptions.commandIndex(words);
        Set<String> command = first < words.length ? Set.of(words[first]) : Set.of();
        if (CommandTree.OPEN_GROUP.isIn(command)) {
            return CommandTree.OPEN_GROUP.hasChildIn(Set.copyOf(List.of(words)));
        }
        return CommandTree.entries(context).stream().anyMatch(entry -> entry.isIn(command));
    }

    /** The connection that the global flags among the words select. */
    static NodeConnection connection(Surroundings surroundings, String... words) {
        GlobalOptions options = new GlobalOptions();
        CommandLine flags = new CommandLine(options).setUnmatchedArgumentsAllowed(true).setExpandAtFiles(false);
        flags.getCommandSpec().parser().collectErrors(true); // the command's own parser reports them
        flags.parseArgs(words);
        return new NodeConnection(surroundings, options);
    }

    /** The manager's commands; without an answer the shipped ones, which report the error when they are run. */
    public static List<Entry> commands(NodeConnection session) {
        try {
            return AddedCommands.of(session.client().channel());
        } catch (NotReachableException | StatusRuntimeException | Failure | InvalidPathException e) {
            String home = session.surroundings().home();
            return home.isEmpty() ? List.of() : AddedCommands.shippedIn(Path.of(home));
        }
    }
}
