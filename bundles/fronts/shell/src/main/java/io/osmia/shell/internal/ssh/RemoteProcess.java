package io.osmia.shell.internal.ssh;

import io.osmia.api.program.Program;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.process.ExitCode;
import io.osmia.text.Terminal;
import io.osmia.text.VisibleText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One run of {@code ssh}. It asks its questions at the terminal; its errors become the message of a {@link Failure}. */
final class RemoteProcess implements AutoCloseable {

    private static final int FAILURE_OF_SSH = 255;
    private static final int MOST_BYTES = 64 << 10;
    private static final Duration SLOW_LOGIN = Duration.ofSeconds(2);
    /** A jump host's ssh can keep the errors open after the end. */
    private static final Duration LAST_ERRORS = Duration.ofSeconds(1);

    private final SshTarget target;
    private final Process process;
    private final LoginMessages messages;
    private final Thread errors;

    RemoteProcess(SshTarget target, Program ssh) {
        this.target = target;
        try {
            process = ssh.startInteractive();
        } catch (IOException e) {
            throw Failure.unreachable("ssh cannot be started (" + e.getMessage() + "); install OpenSSH's client");
        }
        messages = new LoginMessages(line -> Terminal.error(System.err, VisibleText.line(target + ": " + line)));
        errors = Thread.ofPlatform().daemon().name("osmia-ssh-errors").start(this::readErrors);
    }

    private void readErrors() {
        try (InputStream in = process.getErrorStream()) {
            for (String line = readLine(in); line != null; line = readLine(in)) {
                messages.add(line);
            }
        } catch (IOException ended) {
            // The exit code tells why.
        }
    }

    /** Reads no further than the line, and cuts a long one into pieces. Null at the end. */
    private static @Nullable String readLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int next = in.read();
        for (; next >= 0 && next != '\n' && line.size() < MOST_BYTES; next = in.read()) {
            line.write(next);
        }
        return next < 0 && line.size() == 0 ? null : line.toString(StandardCharsets.UTF_8);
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
        CompletableFuture.delayedExecutor(SLOW_LOGIN.toMillis(), TimeUnit.MILLISECONDS).execute(messages::loginIsSlow);
        try {
            InputStream output = process.getInputStream();
            for (String line = readLine(output); line != null; line = readLine(output)) {
                if (line.startsWith(start)) {
                    return line.substring(start.length()).strip();
                }
                messages.add(line); // a cloud image answers so that root may not log in
            }
        } catch (IOException e) {
            close();
        } finally {
            messages.endLogin();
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
        int code = await();
        if (code != 0) {
            throw failure(code);
        }
    }

    private int await() {
        try {
            int code = process.waitFor();
            if (code != 0) {
                errors.join(LAST_ERRORS);
            }
            return code;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }

    private Failure failure(int code) {
        String last = messages.last();
        return new Failure(code == FAILURE_OF_SSH ? ExitCode.UNREACHABLE : ExitCode.REFUSED, target + ": "
                + (last.isEmpty()
                        ? "ssh exited with code " + code + "; check that ssh gives you a shell there"
                        : last));
    }

    @Override
    public void close() {
        process.toHandle().destroy();
    }
}
