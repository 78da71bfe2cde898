package io.osmia.shell.internal.text;

import io.osmia.text.Terminal;
import java.io.PrintStream;

/** Words in lines for people. */
public final class Words {

    private static final String INDENT = "    ";

    private Words() {}

    /** The word as a shell reads it: in quotes where it needs them. */
    public static String typed(String word) {
        boolean plain = !word.isEmpty()
                && word.chars().allMatch(c -> Character.isLetterOrDigit(c) || "/._-+,:@%".indexOf(c) >= 0);
        return plain ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Prints an indented command to be pasted into a shell. If it is too long for the terminal, each part gets a line. */
    public static void printCommand(PrintStream out, String... parts) {
        String line = INDENT + String.join(" ", parts);
        boolean fits = line.length() <= AtTerminal.columns(out);
        out.println(fits ? line : INDENT + String.join(" \\\n" + INDENT + INDENT, parts));
    }

    /**
     * Prints a line that begins with {@code start}. At a terminal the text goes on below where it begins, or all of it on the
     * lines below when a single word needs the room.
     */
    public static void print(PrintStream out, String start, String text) {
        int columns = AtTerminal.columns(out);
        if (start.length() + text.length() <= columns) {
            out.println((start + text).stripTrailing());
            return;
        }
        int room = columns - start.length();
        boolean fits = Terminal.fold(text, room).lines().allMatch(line -> line.length() <= room);
        String indent = fits ? " ".repeat(start.length()) : INDENT;
        String folded = Terminal.fold(text, columns - indent.length()).replace("\n", "\n" + indent);
        out.println(fits ? start + folded : start.stripTrailing() + "\n" + indent + folded);
    }
}
