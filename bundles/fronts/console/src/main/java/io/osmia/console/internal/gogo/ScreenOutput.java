package io.osmia.console.internal.gogo;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.IntSupplier;

/**
 * The output stream to a terminal. It knows the terminal's width, and whether the cursor is in the middle of a line.
 */
final class ScreenOutput extends FilterOutputStream {

    private final IntSupplier columns;
    private boolean inLine; // guarded by this

    ScreenOutput(OutputStream screen, IntSupplier columns) {
        super(screen);
        this.columns = columns;
    }

    int columns() {
        return columns.getAsInt();
    }

    @Override
    public synchronized void write(int b) throws IOException {
        out.write(b);
        inLine = b != '\n';
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
        if (length > 0) {
            inLine = bytes[offset + length - 1] != '\n';
        }
    }

    /** Prints a line break unless the cursor is at the beginning of a line. */
    synchronized void endLine() throws IOException {
        if (inLine) {
            write('\n');
            flush();
        }
    }
}
