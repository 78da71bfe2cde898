package io.osmia.api.program;

import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Collects the output of a process until it ends. The pipes are polled: a blocking read cannot be interrupted, and outlasts the program if
 * a child keeps the pipe open. The end of the process is seen at once.
 */
record ProgramWait(Process process, CapturedStream output, CapturedStream errors, BooleanSupplier late) {

    private static final int KILLED = 137;
    private static final int LONGEST_PAUSE_MILLIS = 50;

    ProgramResult await() throws IOException, InterruptedException {
        int pause = 1;
        while (true) {
            boolean ended = process.waitFor(Duration.ofMillis(pause));
            int bytes = output.readAvailable() + errors.readAvailable();
            if (ended) {
                return new ProgramResult(process.exitValue(), output.text(), errors.text(), false);
            }
            if (late.getAsBoolean() && process.isAlive()) {
                Program.kill(process);
                return new ProgramResult(KILLED, output.text(), errors.text(), true);
            }
            pause = bytes > 0 ? 1 : Math.min(pause + 1, LONGEST_PAUSE_MILLIS);
        }
    }

    ProgramResult awaitUninterruptibly() throws IOException {
        try {
            return await();
        } catch (InterruptedException e) {
            try {
                return awaitUninterruptibly();
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }
}
