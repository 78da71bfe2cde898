package io.osmia.shell.internal.ssh;

import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.process.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** One run of {@code ssh}. It asks its questions at the terminal; its errors become the message of a {@link Failure}. */
final class RemoteProcess implements AutoCloseable {

    private static final int FAILURE_OF_SSH = 255;
    private static final int MOST_BYTES = 64 << 10;
    private static final int LINES_OF_A_MESSAGE = 6;

    private final SshTarget target;
    private final Process process;
    private final FutureTask<ProgramResult> result;

    RemoteProcess(SshTarget target, Program ssh) {
        this.target = target;
        try {
            process = ssh.truncateOutput(MOST_BYTES).startInteractive();
        } catch (IOException e) {
            throw Failure.unreachable("ssh cannot be started (" + e.getMessage() + "); install OpenSSH's client");
        }
        result = new FutureTask<>(() -> ssh.awaitErrors(process, Program.NO_TIME_LIMIT));
        Thread.ofPlatform().daemon().name("osmia-ssh-errors").start(result);
    }

    void send(InputStream input) {
        try {
            DialStdio.copy(input, process.getOutputStream());
        } catch (IOException ended) {
            // The exit code tells why.
        }
    }

    /** Skips what the login's startup files print, and returns the rest of the line with this start. */
    String awaitLine(String start) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            InputStream output = process.getInputStream();
            for (int next = output.read(); next >= 0; next = output.read()) {
                if (next != '\n' && line.size() < MOST_BYTES) {
                    line.write(next);
                } else if (line.toString(StandardCharsets.UTF_8).startsWith(start)) {
                    return line.toString(StandardCharsets.UTF_8).substring(start.length()).strip();
                } else {
                    line.reset();
                }
            }
        } catch (IOException e) {
            close();
        }
        throw failure(await());
    }

    /** Passes input and output on until the process ends. */
    void finish(InputStream input, OutputStream output) {
        Thread.ofPlatform().daemon().name("osmia-ssh-input").start(() -> {
            try (OutputStream _ = process.getOutputStream()) {
                send(input);
            } catch (IOException ended) {
                // The exit code tells why.
            }
        });
        try {
            DialStdio.copy(process.getInputStream(), output);
        } catch (IOException e) {
            throw Failure.refused(target + ": " + e.getMessage());
        }
        ProgramResult ended = await();
        if (!ended.succeeded()) {
            throw failure(ended);
        }
    }

    private ProgramResult await() {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw Failure.unreachable(target + ": " + e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }

    private Failure failure(ProgramResult ended) {
        List<String> last =
                ended.errors().lines().map(String::strip).filter(line -> !line.isEmpty()).toList().reversed().stream()
                        .limit(LINES_OF_A_MESSAGE).toList().reversed();
        return new Failure(ended.code() == FAILURE_OF_SSH ? ExitCode.UNREACHABLE : ExitCode.REFUSED, target + ": "
                + (last.isEmpty()
                        ? "the login has ended with code " + ended.code() + "; see whether ssh gives you a shell there"
                        : String.join(" ", last)));
    }

    @Override
    public void close() {
        process.toHandle().destroy();
    }
}
