package io.osmia.shell.internal.text;

import io.osmia.text.Terminal;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.IntSupplier;

/** A stream that somebody may read at a terminal, where what others wrote must not do more than be seen. */
public interface AtTerminal {

    /** Of {@link #columns()}: tables are to be shown in full. */
    int ANY_WIDTH = Integer.MAX_VALUE;

    /** What tables fit into, unless the terminal is known to be wider. */
    int USUAL_WIDTH = Terminal.USUAL_WIDTH;

    boolean isAtTerminal();

    /** How wide tables may be there. */
    default int columns() {
        return USUAL_WIDTH;
    }

    /** Whether it is one, and at a terminal. */
    static boolean is(PrintStream stream) {
        return stream instanceof AtTerminal some && some.isAtTerminal();
    }

    /** How wide tables may be on this stream: any width where nobody sees them. It may ask the terminal. */
    static int columns(PrintStream stream) {
        return stream instanceof AtTerminal some && some.isAtTerminal() ? some.columns() : ANY_WIDTH;
    }

    /** The stream for tables that are wanted in full. */
    static PrintStream whole(PrintStream stream) {
        return is(stream) ? new Screen(stream, true, () -> ANY_WIDTH) : stream;
    }

    /** A stream that is. */
    final class Screen extends PrintStream implements AtTerminal {

        private final IntSupplier columns;

        /** @param autoFlush whether lines are to be there as soon as they are printed */
        public Screen(OutputStream terminal, boolean autoFlush) {
            this(terminal, autoFlush, () -> USUAL_WIDTH);
        }

        /** @param columns asked for when a table is printed */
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
