package io.osmia.console.internal.gogo;

import io.osmia.shell.process.ExitCode;
import io.osmia.text.EncodingException;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.io.InputStream;

/** Runs the statements of a stream. Each runs as soon as it is complete, so a program can wait for its output before it sends the next. */
final class Script {

    /** In lines. A statement is parsed again after each of them. */
    private static final int LONGEST_STATEMENT = 1_000;

    private Script() {}

    /** Stops at a syntax or encoding error, an interruption or {@code exit}. Returns the exit code of the last statement. */
    static int run(Console console, InputStream input) throws IOException {
        TextFile.LineReader lines = TextFile.reader(console.limited(input));
        int number = 1;
        try {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String statement = completed(line, number, lines);
                if (console.execute(statement, number) != Console.Ending.FINISHED) {
                    break;
                }
                number += statement.split("\n", -1).length;
            }
        } catch (LineRefusal e) {
            console.refuse(e);
        } catch (EncodingException e) {
            console.refuse(new LineRefusal(ExitCode.USAGE, FileErrors.text("standard input", e)));
        }
        return console.lastCode();
    }

    /** The statement that begins with this line; unfinished if the input ends first. */
    private static String completed(String first, int number, TextFile.LineReader lines) throws IOException {
        StringBuilder statement = new StringBuilder(first);
        for (int count = 1; GogoSyntax.continues(statement.toString()); count++) {
            if (count == LONGEST_STATEMENT) {
                throw new LineRefusal(ExitCode.USAGE, "the statement at line " + number + " has more than "
                        + LONGEST_STATEMENT + " lines; close its blocks and quotes, or divide it");
            }
            String next = lines.readLine();
            if (next == null) {
                break;
            }
            statement.append('\n').append(next);
        }
        return statement.toString();
    }
}
