package io.osmia.console.internal.gogo;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;

/** The Ctrl-C state of one line. Interrupted commands take a moment to end, so their further output is discarded. */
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
                // A PrintStream hides write errors, such as a closed pipe.
                if (!triggered && stream.checkError()) {
                    throw new IOException("the pipe is closed");
                }
            }
        };
    }
}
