package io.osmia.shell.internal.text;

import io.osmia.text.Terminal;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.IntSupplier;

/** A stream that may write to a terminal. There, tables have to fit, and users' texts must not contain control characters. */
public interface AtTerminal {

    /** The result of {@link #columns()} when tables are shown in full. */
    int ANY_WIDTH = Integer.MAX_VALUE;

    /** The width of tables, unless the terminal is known to be wider. */
    int USUAL_WIDTH = Terminal.USUAL_WIDTH;

    boolean isAtTerminal();

    /** The width that is available for tables. */
    default int columns() {
        return USUAL_WIDTH;
    }

    /** Whether the stream is an AtTerminal that writes to a terminal. */
    static boolean is(PrintStream stream) {
        return stream instanceof AtTerminal some && some.isAtTerminal();
    }

    /** The width for tables on this stream; unlimited if it is no terminal. May query the terminal. */
    static int columns(PrintStream stream) {
        return stream instanceof AtTerminal some && some.isAtTerminal() ? some.columns() : ANY_WIDTH;
    }

    /** A stream to the same target on which tables are not shortened. */
    static PrintStream whole(PrintStream stream) {
        return is(stream) ? new Screen(stream, true, () -> ANY_WIDTH) : stream;
    }

    /** A stream that writes to a terminal. */
    final class Screen extends PrintStream implements AtTerminal {

        private final IntSupplier columns;

        /** @param autoFlush whether each line is flushed */
        public Screen(OutputStream terminal, boolean autoFlush) {
            this(terminal, autoFlush, () -> USUAL_WIDTH);
        }

        /** @param columns is called whenever a table is printed */
        public Screen(OutputStream terminal, boolean autoFlush, IntSupplier columns) {
            super(terminal, autoFlush, StandardCharsets.UTF_8);
            this.columns = columns;
        }

        @Override
        public int columns() {
            return columns.getAsInt();
        }

        @Override
        public boolean isAtTerminal() {
            return true;
        }
    }
}
