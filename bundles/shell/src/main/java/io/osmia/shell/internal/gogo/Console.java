package io.osmia.shell.internal.gogo;

import io.osmia.shell.Surroundings;
import io.osmia.shell.internal.command.CommandRunner;
import io.osmia.shell.internal.command.ExitCode;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.Standing;
import io.osmia.shell.internal.filter.Filters;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.AtTerminal.Screen;
import io.osmia.shell.internal.text.DockerWords;
import io.osmia.text.Nearest;
import io.osmia.text.Terminal;
import io.osmia.text.VisibleText;
import io.osmia.wire.ClientRole;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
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
 * One session of a shell inside the node: lines in, text and an exit code out. One thread gives it lines; the commands of a line run
 * on threads of the session.
 */
final class Console implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Console.class);

    private final Within within;
    private final ClientRole role;
    private final Standing standing;
    private final RoleProcessor processor;
    private final CommandSessionImpl session;
    private final PrintStream out;
    private final PrintStream err;
    private final Handed handed = new Handed();
    private final @Nullable SessionOutput screen;
    private volatile Cut cut = new Cut();
    private volatile int code;

    /** @param in what a command reads that is the first of its pipe */
    Console(Within within, ClientRole role, InputStream in, OutputStream out, OutputStream err) {
        this.within = within;
        this.role = role;
        this.standing = new Standing(role, Filters.ALL, within.user()::refused);
        this.processor = new RoleProcessor(within.commands(), this, standing);
        this.screen = out instanceof SessionOutput shown ? shown : null;
        this.out = new PrintStream(out, true, StandardCharsets.UTF_8);
        this.err = out == err ? this.out : new PrintStream(err, true, StandardCharsets.UTF_8);
        this.session = new ConsoleSession(processor, in, this.out, this.err);
        // An asterisk is an asterisk, not the files of the folder that the node was started in.
        session.put(CommandSessionImpl.OPTION_NO_GLOB, true);
    }

    ClientRole role() {
        return role;
    }

    Standing standing() {
        return standing;
    }

    GogoCommands commands() {
        return within.commands();
    }

    /** Runs a line. Returns the exit code of its last command. */
    int execute(String line) {
        Cut own = new Cut();
        cut = own;
        code = ExitCode.DONE;
        try {
            @Nullable Object result = session.execute(
                    role == ClientRole.OPERATOR ? line : PlainLine.parse(line, this::isCommand));
            if (result != null) {
                out.println(session.format(result, Converter.INSPECT));
            }
        } catch (Failure e) {
            say(e.getMessage(), e.exitCode());
        } catch (CommandNotFoundException e) {
            say(unknown(e.getCommand()), ExitCode.USAGE);
        } catch (SyntaxError | IOException e) {
            say("the line is not understood: " + e.getMessage(), ExitCode.USAGE);
        } catch (CancellationException | InterruptedException e) {
            own.make();
        } catch (Exception e) { // whatever a command of somebody else throws
            if (!own.isMade()) {
                say(String.valueOf(e.getMessage() == null ? e : e.getMessage()), ExitCode.REFUSED);
            }
        }
        if (own.isMade()) {
            endLine();
            say("interrupted", ExitCode.REFUSED);
        }
        out.flush();
        err.flush();
        return code;
    }

    private String unknown(String command) {
        return "there is no command '" + command + "'" + (command.equals("osmia")
                ? "; leave this word out here, as in 'service ls'"
                : Nearest.withHint(DockerWords.question(command, commandNames()), "'help' lists them"));
    }

    /** Ends a line that a command has left open, so that what follows begins a new one. */
    void endLine() {
        SessionOutput shown = screen;
        try {
            out.flush();
            if (shown != null) {
                shown.endLine();
            }
        } catch (IOException e) {
            LOG.debug("shell: nobody sees the end of a line: {}", e.toString());
        }
    }

    /** Those that the role may give. */
    private List<String> commandNames() {
        return within.commands().all().stream()
                .filter(command -> command.role() != null && role.may(command.role()))
                .map(GogoCommands.Command::function)
                .toList();
    }

    /** Exit code of the last command. */
    int lastCode() {
        return code;
    }

    /** Forgets that a command has failed, as that was only a question. */
    void succeeded() {
        code = ExitCode.DONE;
    }

    private boolean isCommand(String word) {
        int colon = word.indexOf(':');
        return within.commands()
                .find(colon < 0 ? GogoCommands.ANY : word.substring(0, colon), word.substring(colon + 1))
                .isPresent();
    }

    /** Runs line by line what is read, until its end. Returns the exit code of the last one. */
    int executeAll(InputStream lines) throws IOException {
        BufferedReader reader = new BufferedReader(new InputStreamReader(lines, StandardCharsets.UTF_8));
        int last = ExitCode.DONE;
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
            last = execute(line);
        }
        return last;
    }

    private void say(String message, int exitCode) {
        err.println(error(message));
        code = exitCode;
    }

    private String error(String message) {
        String line = "osmia: " + VisibleText.message(message);
        return isAtTerminal() ? Terminal.fold(line, columns()) : line;
    }

    /** Ends what runs in the foreground. */
    void interrupt() {
        Job job = session.foregroundJob();
        if (job != null) {
            cut.make();
            job.interrupt();
        }
    }

    /** A command of ours, on the thread that Gogo gave it. */
    void run(String... words) {
        Process process = Process.Utils.current();
        ended(process, new CommandRunner(surroundings(process), standing).run(words));
    }

    /** A command that is not run; what follows it after {@code ||} is. */
    void refused(Failure refusal) {
        Process process = Process.Utils.current();
        process.err().println(error(refusal.getMessage()));
        ended(process, refusal.exitCode());
    }

    private void ended(Process process, int done) {
        if (Handed.isLast(process)) {
            code = done;
        }
        process.error(done);
    }

    private Surroundings surroundings(Process process) {
        OutputStream processErr = cut.output(process.err());
        return surroundings(
                new PipeInput(process, handed),
                new PipeOutput(
                        cut.output(process.out()),
                        isAtTerminal() && Handed.isLast(process),
                        this::columns,
                        table -> handed.on(process, table)),
                isAtTerminal()
                        ? new Screen(processErr, true)
                        : new PrintStream(processErr, true, StandardCharsets.UTF_8));
    }

    private int columns() {
        SessionOutput shown = screen;
        return shown == null ? AtTerminal.USUAL_WIDTH : Math.max(AtTerminal.USUAL_WIDTH, shown.columns());
    }

    private boolean isAtTerminal() {
        return screen != null;
    }

    /** The same node, with other streams. */
    Surroundings surroundings(InputStream in, PrintStream streamOut, PrintStream streamErr) {
        return new Surroundings(
                in,
                streamOut,
                streamErr,
                Map.of("SWARM_SOCKET", within.socket().toString()),
                "",
                within.clock(),
                Console::sleep,
                within.connector());
    }

    private static void sleep(Duration pause) {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }

    @Override
    public void close() {
        session.close();
        processor.stop();
    }
}
