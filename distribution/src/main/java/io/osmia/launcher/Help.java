package io.osmia.launcher;

import io.osmia.embed.flags.NodeFlag;
import java.io.PrintStream;

/** The text of {@code osmia node --help}. */
final class Help {

    private static final int WIDTH = 80;
    /** Width of the column with the flags. */
    private static final int MARGIN = 28;

    private Help() {}

    static void print(PrintStream out) {
        out.println("Run a node in the foreground, or look at the nodes of the cluster.");
        out.println();
        out.println("Usage:");
        out.println("  osmia node --state-dir DIR [flags]   run a node until it is told to stop");
        out.println("  osmia node COMMAND ...               look at nodes: 'osmia help node'");
        out.println();
        out.println("Commands:");
        out.println("  ls, inspect, update, activate, pause, drain, promote, demote, rm, leave");
        out.println();
        out.println("Flags:");
        for (NodeFlag flag : NodeFlag.values()) {
            out.println(flag(flag.usage(), flag.help()));
        }
        out.println(flag("--help, -h", "this text"));
        out.println();
        out.println("A new node founds a cluster, or joins the one that --join-addr and a join token");
        out.println("name; the token says whether it becomes a worker or a manager. A node that has");
        out.println("joined needs neither to start again.");
        out.println("The state directory defaults to /var/lib/osmia for root, otherwise to");
        out.println("$XDG_STATE_HOME/osmia or ~/.local/state/osmia.");
        out.println("SIGTERM stops the node and leaves its tasks running; the next start takes them");
        out.println("over. OSMIA_HEAP in the environment sets the size of the heap, such as 3g.");
    }

    /** A flag with its description in a column of its own; the layout is that of the other commands' help. */
    static String flag(String flag, String description) {
        StringBuilder text = new StringBuilder("  %-26s".formatted(flag));
        int column = 2 + flag.length() < MARGIN ? MARGIN : WIDTH; // a long flag has a line of its own
        for (String word : description.split(" ")) {
            if (column + 1 + word.length() > WIDTH) {
                text.append('\n').repeat(' ', MARGIN);
                column = MARGIN;
            }
            text.append(' ').append(word);
            column += 1 + word.length();
        }
        return text.toString();
    }
}
