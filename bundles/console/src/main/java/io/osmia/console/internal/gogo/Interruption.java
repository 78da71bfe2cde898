package io.osmia.console.internal.gogo;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;

/** What the commands of one line may print: nothing more once somebody has interrupted them, as they end a little later. */
final class Interruption {

    private volatile boolean triggered;

    void trigger() {
        triggered = true;
    }

    boolean isTriggered() {
        return triggered;
    }

    OutputStream output(PrintStream stream) {
        return new FilterOutputStream(stream) {
            @Override
            public void write(int b) throws IOException {
                if (!triggered) {
                    out.write(b);
                }
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (!triggered) {
                    out.write(bytes, offset, length);
                }
            }

            @Override
            public void flush() throws IOException {
                // It keeps to itself that nobody reads it any more.
                if (!triggered && stream.checkError()) {
                    throw new IOException("the reader has gone");
                }
            }
        };
    }
}
