package io.osmia.shell.internal.tree;

import io.grpc.StatusRuntimeException;
import io.osmia.client.connect.NotReachableException;
import io.osmia.shell.internal.command.CommandContext;
import io.osmia.shell.internal.command.ComposeFlags;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.GlobalOptions;
import io.osmia.shell.internal.command.NamedObjects;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.UnreachableText;
import io.osmia.shell.internal.command.UnsupportedFlags;
import io.osmia.shell.internal.command.UsageErrors;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.process.ExitCode;
import io.osmia.shell.process.Surroundings;
import io.osmia.text.Terminal;
import io.osmia.text.VisibleText;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs one command, and turns its exceptions into messages and exit codes. */
public final class CommandRunner {

    private static final int DECLINED = -1;

    private final Surroundings surroundings;
    private final CommandContext context;

    public CommandRunner(Surroundings surroundings, CommandContext context) {
        this.surroundings = surroundings;
        this.context = context;
    }

    /** Runs the command that the words name; errors are one line on standard error, folded at a terminal. Returns the exit code. */
    public int run(String... given) {
        String[] words = ComposeFlags.afterCommand(CommandTree.withoutHelpCommand(given));
        CommandTree tree = CommandTree.of(surroundings, PluginLookup.contextFor(surroundings, context, words), words);
        return prepared(tree).execute(words);
    }

    /**
     * Runs the command of a thin client, if its words are valid and accepted. Otherwise prints nothing and returns no exit code.
     *
     * @param discovered whether the user has not named the socket
     */
    public OptionalInt runIf(Predicate<ParseResult> accepts, Path socket, boolean discovered, String... words) {
        CommandTree tree = CommandTree.of(surroundings, context, words);
        tree.root().<GlobalOptions>getCommand().chosenByClient(socket, discovered);
        int code = prepared(tree)
                .setParameterExceptionHandler((e, given) -> DECLINED)
                .setExecutionStrategy(parsed -> accepts.test(parsed) ? runAccepted(parsed, tree, words) : DECLINED)
                .execute(words);
        return code == DECLINED ? OptionalInt.empty() : OptionalInt.of(code);
    }

    private int runAccepted(ParseResult parsed, CommandTree tree, String[] words) {
        try {
            return unlessRefused(parsed, tree);
        } catch (ParameterException e) {
            return wrongUsage(e, words);
        }
    }

    private CommandLine prepared(CommandTree tree) {
        CommandLine line = tree.root()
                .setOut(new PrintWriter(surroundings.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(surroundings.err(), true, StandardCharsets.UTF_8))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setAllowOptionsAsOptionParameters(true)
                .setAllowSubcommandsAsOptionParameters(true)
                .setUsageHelpAutoWidth(!context.isInNode())
                .setParameterExceptionHandler(this::wrongUsage)
                // An argument of a service may begin with @, so such a word must not name a file of arguments.
                .setExpandAtFiles(false)
                .setExecutionStrategy(parsed -> unlessRefused(parsed, tree))
                .setExecutionExceptionHandler((e, command, parsed) -> failed(e, tree.session()));
        HelpLayout.applyTo(line);
        return line;
    }

    /** Checks the role, and refuses an unknown subcommand even with --help, for which picocli would show the help of the group. */
    private int unlessRefused(ParseResult parsed, CommandTree tree) {
        ParseResult last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        CommandSpec command = last.commandSpec();
        if (!command.subcommands().isEmpty() && !last.unmatched().isEmpty()) {
            throw new UnmatchedArgumentException(command.commandLine(), last.unmatched());
        }
        if (last != parsed && !last.isUsageHelpRequested()) {
            try {
                context.check(command.qualifiedName(), tree.role(command));
            } catch (Failure refused) {
                return say(refused.getMessage(), refused.exitCode());
            }
        }
        return new RunLast().execute(parsed);
    }

    private int wrongUsage(ParameterException e, String[] words) {
        CommandLine command = e.getCommandLine();
        return UnsupportedFlags.in(command.getCommandSpec(), words)
                .map(flag -> say(flag + " is not supported yet", ExitCode.USAGE))
                .orElseGet(() -> say(
                        UsageErrors.text(e) + " (see '" + command.getCommandSpec().qualifiedName() + " --help')",
                        ExitCode.USAGE));
    }

    private int failed(Exception e, NodeConnection session) {
        return switch (e) {
            case Failure failure -> failed(failure, session);
            case NotReachableException unreachable ->
                say(UnreachableText.of(unreachable, session), ExitCode.UNREACHABLE);
            case StatusRuntimeException status -> failed(Failure.of(status), session);
            case InvalidPathException path -> say("your locale cannot encode the path '" + path.getInput()
                    + "'; set LC_ALL=C.UTF-8", ExitCode.USAGE);
            default -> say("internal error: " + e, ExitCode.REFUSED);
        };
    }

    private int failed(Failure failure, NodeConnection session) {
        String message = failure.exitCode() == ExitCode.REFUSED
                ? new NamedObjects(session).in(failure.getMessage())
                : failure.getMessage();
        return say(message + session.whoWasAsked(), failure.exitCode());
    }

    private int say(String message, int code) {
        PrintStream err = surroundings.err();
        err.println(Terminal.fold("osmia: " + VisibleText.message(context.worded(message)), AtTerminal.columns(err)));
        return code;
    }

}
