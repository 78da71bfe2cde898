package io.osmia.executor.docker.internal;

import io.osmia.executor.shared.engine.Frames;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/**
 * Splits the log of a container with a terminal, which the engine sends without frames. Each message begins with its
 * time. The pieces of a long line have the same time, and no line end between them.
 */
final class TerminalLog {

    /** The engine cuts lines after this many bytes; a piece grows when the engine replaces invalid UTF-8. */
    private static final int PIECE = 16 << 10;
    private static final int LONGEST = 4 * PIECE;

    /** Length of a time with nanoseconds and the space after it. */
    private static final int TIME = 31;

    private final InputStream in;
    private final byte[] message = new byte[LONGEST];
    private int length;

    TerminalLog(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    /** The next message; empty at the end. */
    Optional<Frames.Frame> next() throws IOException {
        for (int next = in.read(); next >= 0; next = in.read()) {
            message[length++] = (byte) next;
            if (next == '\n') {
                break;
            }
            if (length > PIECE && Arrays.equals(message, 0, TIME, message, length - TIME, length)) {
                return take(length - TIME, TIME);
            }
            if (length == LONGEST) {
                return take(length, TIME);
            }
        }
        return length == 0 ? Optional.empty() : take(length, 0);
    }

    /** @param kept how many of the first bytes also begin the next message */
    private Optional<Frames.Frame> take(int end, int kept) {
        length = kept;
        return Optional.of(new Frames.Frame(Frames.Source.STDOUT, Arrays.copyOf(message, end)));
    }
}
