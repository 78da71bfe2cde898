package io.osmia.console.internal.gogo;

import io.osmia.text.VisibleText;
import io.osmia.wire.ClientRole;
import java.io.IOError;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jline.reader.Candidate;
import org.jline.reader.EOFError;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.LineDisciplineTerminal;

/** Interactive sessions with JLine. The terminal is at the other end of a connection, so no local device is opened. */
public final class RemoteTerminals {

    /** Other words for {@code exit}. */
    private static final Set<String> LEAVE = Set.of("quit", "logout");
    private static final int LONGEST_SIDE = 10_000;

    /** Number of lines in a history file. */
    private static final int HISTORY = 1_000;
    private static final Size USUAL = new Size(80, 24);

    /** Allowed terminal types. JLine passes unknown types to the program infocmp. */
    private static final Pattern TYPE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9+._-]{0,63}");

    private RemoteTerminals() {}

    /**
     * @param type as in the environment variable TERM
     * @param screen receives the terminal's output
     */
    public static LineDisciplineTerminal open(String type, int columns, int rows, OutputStream screen)
            throws IOException {
        LineDisciplineTerminal terminal = new LineDisciplineTerminal(
                "osmia", TYPE.matcher(type).matches() ? type : "ansi", screen, StandardCharsets.UTF_8);
        resize(terminal, columns, rows);
        return terminal;
    }

    /** Sets the size of the terminal; an invalid size becomes 80 by 24. */
    public static void resize(LineDisciplineTerminal terminal, int columns, int rows) {
        boolean possible = columns > 0 && rows > 0 && columns <= LONGEST_SIDE && rows <= LONGEST_SIDE;
        terminal.setSize(possible ? new Size(columns, rows) : USUAL);
        terminal.raise(Terminal.Signal.WINCH);
    }

    /** Reads and runs lines until the user leaves or disconnects. Returns the exit code of the last line. */
    static int interact(Console console, Terminal terminal, String nodeName, Optional<Path> history) {
        LineReader reader = reader(terminal, new LineCompletion(console), history);
        terminal.handle(Terminal.Signal.INT, signal -> {
            // JLine has echoed ^C; further output starts on a new line.
            terminal.writer().println();
            terminal.flush();
            console.interrupt();
        });
        String prompt =
                VisibleText.line(nodeName) + " osmia"
                        + (console.role() == ClientRole.OPERATOR ? "" : " (" + console.role().word() + ")")
                        + "> ";
        console.startUp(); // a person sees its errors, and may go on
        while (true) {
            try {
                String line = reader.readLine(prompt).strip();
                if (LEAVE.contains(line) || console.execute(line) == Console.Ending.EXITED) {
                    return console.lastCode();
                }
                console.endLine();
            } catch (UserInterruptException e) {
                // Ctrl-C at the prompt discards the line; the session continues.
            } catch (EndOfFileException | IOError | IllegalStateException e) {
                return console.lastCode(); // IOError and IllegalStateException: the terminal was closed during the read
            }
        }
    }

    private static LineReader reader(Terminal terminal, LineCompletion completion, Optional<Path> history) {
        LineReaderBuilder builder = LineReaderBuilder.builder()
                .terminal(terminal)
                .appName("osmia")
                .parser(new StatementParser())
                .variable(LineReader.SECONDARY_PROMPT_PATTERN, "> ")
                .completer((own, line, candidates) -> candidates.addAll(candidates(line, completion)))
                // Keeps ! literal, instead of expanding it from the history.
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.INSERT_TAB, false);
        history.ifPresent(file -> builder.variable(LineReader.HISTORY_FILE, file)
                .variable(LineReader.HISTORY_FILE_SIZE, HISTORY));
        LineReader reader = builder.build();
        // This widget would start an editor on the node's machine.
        reader.getWidgets().remove(LineReader.EDIT_AND_EXECUTE_COMMAND);
        return reader;
    }

    private static List<Candidate> candidates(ParsedLine line, LineCompletion completion) {
        String begun = line.word().substring(0, line.wordCursor());
        String typed = line.line().substring(0, line.cursor()).replace("\\\n", " ");
        String lastLine = typed.substring(typed.lastIndexOf('\n') + 1);
        ParsedLine command = new DefaultParser().parse(lastLine, lastLine.length(), Parser.ParseContext.COMPLETE);
        return completion.after(command.words().subList(0, command.wordIndex()), begun).stream()
                .map(word -> new Candidate(word, word, null, null, null, null, !word.endsWith("=")))
                .toList();
    }

    /** Makes Enter begin another line while the statement is unfinished. */
    private static final class StatementParser extends DefaultParser {

        @Override
        public ParsedLine parse(String line, int cursor, ParseContext context) {
            if (context == ParseContext.ACCEPT_LINE && GogoSyntax.continues(line)) {
                throw new EOFError(-1, -1, "the statement is unfinished");
            }
            return super.parse(line, cursor, context);
        }
    }
}
