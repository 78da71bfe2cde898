package io.osmia.shell.internal.attach;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The standard input and the terminal of a command that runs a program on a node. */
public record UserInput(NodeConnection session) {

    private static final int PIECE = 32 << 10;

    public RawTerminal terminal() throws IOException, InterruptedException {
        return (isOwn() ? RawTerminal.open() : Optional.<RawTerminal>empty())
                .orElseThrow(() -> Failure.usage(
                        "--tty needs a terminal, and does not work in a pipe or in 'osmia shell'; leave out -t"));
    }

    /** False in a shell of the node, where the terminal of this process is not the user's. */
    private boolean isOwn() {
        return session.surroundings().in().equals(System.in);
    }

    /** Copies the input to the program while it runs, and closes the stream at the end of the input. */
    public int passTo(OutputStream input, Callable<Integer> program) throws Exception {
        InputStream in = session.surroundings().in();
        Thread reader = Thread.ofPlatform().daemon().name("osmia-input").start(() -> pass(in, input));
        try {
            return program.call();
        } finally {
            reader.interrupt();
            if (!isOwn()) {
                reader.join(); // in a shell of the node, the reader must not take the input of the next command
            }
        }
    }

    private static void pass(InputStream in, OutputStream to) {
        byte[] piece = new byte[PIECE];
        try (to) {
            for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
                to.write(piece, 0, count);
            }
        } catch (IOException | RuntimeException e) {
            // the program has ended, or the input cannot be read; either way its input is closed
        }
    }
}
