package io.osmia.console.internal.gogo;

import io.grpc.ManagedChannel;
import io.osmia.shell.EmbeddedShell;
import io.osmia.shell.PipeStage;
import io.osmia.shell.process.ExitCode;
import io.osmia.text.Nearest;
import io.osmia.text.Terminal;
import io.osmia.text.VisibleText;
import io.osmia.wire.ClientRole;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.WeakHashMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.felix.gogo.runtime.CommandNotFoundException;
import org.apache.felix.gogo.runtime.CommandSessionImpl;
import org.apache.felix.gogo.runtime.SyntaxError;
import org.apache.felix.service.command.Converter;
import org.apache.felix.service.command.Job;
import org.apache.felix.service.command.Process;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One Gogo session inside the node: it runs lines and returns their exit codes. One thread passes the lines in; Gogo runs the
 * commands of a line on threads of its own.
 */
final class Console implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Console.class);

    /** How a statement has ended, whatever its exit code. */
    enum Ending {
        FINISHED,
        /** By a syntax error or an interruption. That ends a script, but no session at a terminal. */
        ABORTED,
        EXITED
    }

    private final GogoCommands commands;
    private final ClientRole role;
    private final ManagedChannel manager;
    private final EmbeddedShell shell;
    private final ScriptFiles files;
    private final RoleProcessor processor;
    private final CommandSessionImpl session;
    private final PrintStream out;
    private final PrintStream err;
    private final Map<Process, PipeStage.Table> tables = Collections.synchronizedMap(new WeakHashMap<>());
    private final @Nullable ScreenOutput screen;
    private final AtomicLong inputSinceLine = new AtomicLong();
    private final ExitStatuses statuses = new ExitStatuses();
    private volatile Interruption interruption = new Interruption();

    /**
     * @param manager the channel of the shell, which {@link #close} shuts down
     * @param in standard input of the first command of each pipe
     */
    Console(GogoCommands commands, ClientRole role, ManagedChannel manager, EmbeddedShell shell, ScriptFiles files,
            InputStream in,
            OutputStream out, OutputStream err) {
        this.commands = new SessionCommands(commands, shell);
        this.role = role;
        this.manager = manager;
        this.shell = shell;
        this.files = files;
        this.processor = new RoleProcessor(this);
        this.screen = out instanceof ScreenOutput shown ? shown : null;
        this.out = new PrintStream(out, true, StandardCharsets.UTF_8);
        this.err = out == err ? this.out : new PrintStream(err, true, StandardCharsets.UTF_8);
        this.session = new ConsoleSession(processor, in, this.out, this.err);
        session.setJobListener(statuses);
        // Keeps * literal; Gogo would expand it to the files in the node's working directory.
        session.put(CommandSessionImpl.OPTION_NO_GLOB, true);
    }

    ClientRole role() {
        return role;
    }

    EmbeddedShell shell() {
        return shell;
    }

    GogoCommands commands() {
        return commands;
    }

    ScriptFiles files() {
        return files;
    }

    /** Runs the start-up file, which needs the whole language. Returns whether it has succeeded, or there is none. */
    boolean startUp() {
        return role != ClientRole.OPERATOR || !files.hasProfile()
                || (execute("gogo:source " + ScriptFiles.PROFILE + "; null") == Ending.FINISHED
                        && lastCode() == ExitCode.DONE);
    }

    /** Runs a text of one or more lines; none of them if one has a syntax error. {@link #lastCode} has the exit code. */
    Ending execute(String text) {
        return execute(text, 1);
    }

    /** @param firstLine the number of the text's first line in its script */
    Ending execute(String text, int firstLine) {
        inputSinceLine.set(0);
        try {
            String program = GogoSyntax.program(text, role == ClientRole.OPERATOR);
            return program.isEmpty() ? Ending.FINISHED : evaluate(program, firstLine);
        } catch (SyntaxError e) {
            return notUnderstood(firstLine + (GogoSyntax.isEarlyEnd(e) ? 0 : e.line()), GogoSyntax.explain(e));
        }
    }

    private Ending evaluate(String program, int firstLine) {
        Interruption own = new Interruption();
        interruption = own;
        statuses.current().beginStatement();
        Ending ending = Ending.FINISHED;
        try {
            @Nullable Object result = session
                    .execute(role == ClientRole.OPERATOR ? program : ViewerSyntax.parse(program, this::isCommand));
            if (result != null) {
                out.println(session.format(result, Converter.INSPECT));
            }
        } catch (ExitCommand.Exit e) {
            ending = Ending.EXITED;
        } catch (LineRefusal e) {
            refuse(e);
        } catch (CommandNotFoundException e) {
            say(GogoHelp.counterpart(e.getCommand()).orElseGet(() -> unknown(e.getCommand())), ExitCode.USAGE);
        } catch (SyntaxError | EOFException e) { // Gogo parses the inside of a word only when it expands it
            ending = notUnderstood(firstLine, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            say("the line is not understood: " + e.getMessage(), ExitCode.USAGE);
        } catch (CancellationException | InterruptedException e) {
            own.trigger();
        } catch (Exception e) { // a command of a plugin may throw anything
            if (!own.isTriggered()) {
                say(String.valueOf(e.getMessage() == null ? e : e.getMessage()), ExitCode.REFUSED);
            }
        }
        if (own.isTriggered()) {
            endLine();
            say("interrupted", ExitCode.REFUSED);
            ending = Ending.ABORTED;
        }
        out.flush();
        err.flush();
        return ending;
    }

    private Ending notUnderstood(int line, String why) {
        say("line " + line + " is not understood: " + why, ExitCode.USAGE);
        return Ending.ABORTED;
    }

    String unknown(String command) {
        return "there is no command '" + command + "'"
                + Nearest.withHint(EmbeddedShell.suggestion(command, commandNames()), "'help' lists them");
    }

    /** Prints a line break if a command has left the cursor in the middle of a line. */
    void endLine() {
        ScreenOutput shown = screen;
        try {
            out.flush();
            if (shown != null) {
                shown.endLine();
            }
        } catch (IOException e) {
            LOG.debug("shell: cannot write to the terminal: {}", e.toString());
        }
    }

    /** The commands that the role may run. */
    List<GogoCommands.Command> allowedCommands() {
        return commands.all().stream().filter(this::mayRun).toList();
    }

    boolean mayRun(GogoCommands.Command command) {
        return command.role() != null && role.may(command.role());
    }

    private List<String> commandNames() {
        return allowedCommands().stream().filter(command -> !command.needsScope()).map(GogoCommands.Command::function)
                .toList();
    }

    /** Exit code of the last command. */
    int lastCode() {
        return statuses.current().code();
    }

    /** Resets the exit code, because a command that fails as a condition does not fail the line. */
    void succeeded() {
        statuses.current().set(ExitCode.DONE);
    }

    /** Runs a command of any bundle. One that has no exit code of its own succeeds by returning. */
    @Nullable
    Object call(GogoCommands.Command command, List<Object> words) throws Exception {
        statuses.current().beginCommand();
        @Nullable Object result = command.body().execute(session, words);
        if (command.isOnlyInGogo() && !LanguageCommands.WITH_EXIT_CODE.contains(command.name())) {
            succeeded();
        }
        return result;
    }

    long commandsRun() {
        return statuses.current().commandsRun();
    }

    void exitWith(OptionalInt given) {
        statuses.current().exitWith(given);
    }

    private boolean isCommand(String word) {
        return commands.find(word).isPresent();
    }

    /** The input of an operator has no limit: it may go to a task, and the whole language can allocate any amount anyway. */
    InputStream limited(InputStream input) {
        return role == ClientRole.OPERATOR ? input : new LimitedInput(input, inputSinceLine);
    }

    /** Prints the reason, and sets the exit code. */
    void refuse(LineRefusal refusal) {
        say(String.valueOf(refusal.getMessage()), refusal.exitCode());
    }

    private void say(String message, int exitCode) {
        err.println(error(message));
        statuses.current().set(exitCode);
    }

    private String error(String message) {
        String line = "osmia: " + VisibleText.message(message);
        return screen != null ? Terminal.fold(line, columns().orElseThrow()) : line;
    }

    /** Interrupts the foreground job. */
    void interrupt() {
        Job job = session.foregroundJob();
        if (job != null) {
            interruption.trigger();
            job.interrupt();
        }
    }

    /** Runs one of Osmia's commands. Called on the thread of its Gogo process. */
    void run(String... words) {
        GogoStage stage = currentStage();
        ended(stage, shell.run(stage, words));
    }

    /** Fails the current command without ending the line, so that a command after {@code ||} still runs. */
    void refused(String message) {
        GogoStage stage = currentStage();
        stage.process().err().println(error(message));
        ended(stage, ExitCode.REFUSED);
    }

    GogoStage currentStage() {
        return new GogoStage(Process.Utils.current(), interruption, tables, this::columns);
    }

    private void ended(GogoStage stage, int exitCode) {
        statuses.current().set(exitCode);
        stage.process().error(exitCode);
    }

    private OptionalInt columns() {
        ScreenOutput shown = screen;
        return shown == null ? OptionalInt.empty() : OptionalInt.of(Math.max(Terminal.USUAL_WIDTH, shown.columns()));
    }

    @Override
    public void close() {
        session.close();
        processor.stop();
        manager.shutdownNow();
    }
}
