package io.osmia.shell.internal.filter;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.TableSink;
import io.osmia.shell.internal.text.TableSource;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.shell.process.ExitCode;
import io.osmia.text.VisibleText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** A command that reads a pipe, as a table with named columns or as lines of text. */
abstract class PipeFilter implements Callable<Integer> {

    private final NodeConnection session;

    PipeFilter(NodeConnection session) {
        this.session = session;
    }

    /** Runs the filter, and returns whether anything matched. */
    abstract boolean filter() throws IOException;

    @Override
    public final Integer call() throws IOException {
        if (!(session.surroundings().in() instanceof TableSource in) || !in.isPiped()) {
            throw Failure.usage(
                    "this command filters the output of another one; put it after a pipe, as in: service ls | where replicas=0/*");
        }
        return filter() ? ExitCode.DONE : ExitCode.REFUSED;
    }

    final void say(String line) {
        session.out().println(AtTerminal.is(session.out()) ? VisibleText.coloured(line) : line);
    }

    final void say(List<String> header, List<List<String>> rows) {
        TextTable table = new TextTable(header.toArray(String[]::new));
        rows.forEach(row -> table.row(row.toArray(String[]::new)));
        table.print(session.out());
    }

    final TextTable table() {
        return ((TableSource) session.surroundings().in())
                .table()
                .orElseThrow(() -> Failure.usage(
                        "this filter needs a table, and the command before it printed none; 'grep' filters text"));
    }

    /** The table of the previous command, once a line of it has been read. */
    final Optional<TextTable> tableSoFar() {
        return ((TableSource) session.surroundings().in()).peek();
    }

    /** Gives the next command a table, beside the text. */
    final void pass(TextTable table) {
        if (session.out() instanceof TableSink next) {
            next.take(table);
        }
    }

    final boolean isAtTerminal() {
        return AtTerminal.is(session.out());
    }

    final void warn(String text) {
        Warning.print(session, text);
    }

    final BufferedReader lines() {
        return new BufferedReader(new InputStreamReader(session.surroundings().in(), StandardCharsets.UTF_8));
    }

    /** The index of the named column; case and blanks are ignored. */
    static int column(List<String> header, String name) {
        return IntStream.range(0, header.size())
                .filter(i -> plain(header.get(i)).equals(plain(name)))
                .findFirst()
                .orElseThrow(() -> Failure.usage("there is no column '" + name + "'; valid columns: "
                        + String.join(", ", header)));
    }

    private static String plain(String name) {
        return name.replace(" ", "").toLowerCase(java.util.Locale.ROOT);
    }
}
