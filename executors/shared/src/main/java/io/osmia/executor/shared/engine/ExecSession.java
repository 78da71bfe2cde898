package io.osmia.executor.shared.engine;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskExec;
import io.osmia.executor.shared.Pause;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An additional program in a container, with one connection for its input and both outputs. */
public abstract class ExecSession implements TaskExec.Session {

    /** Interval between questions about the program, for which engines have no events. */
    protected static final Duration POLL = Duration.ofMillis(20);

    private static final Logger LOG = LoggerFactory.getLogger(ExecSession.class);

    /** The node gives this environment variable to the command of a probe (rule 6.16.6). */
    private static final String PROBE = "OSMIA_PROBE=1";

    private final boolean tty;
    private final boolean isProbe;
    private final OutputStream in;
    private final ExecOutput out = new ExecOutput();
    private final ExecOutput err = new ExecOutput();
    private final CountDownLatch over = new CountDownLatch(1);

    /**
     * @param output what the engine sends; is closed at its end
     * @param input what the engine receives
     * @param endInput closes only this direction
     */
    protected ExecSession(TaskExec.ExecRequest request, InputStream output, OutputStream input, Closeable endInput) {
        this.tty = request.tty();
        this.isProbe = request.env().contains(PROBE);
        this.in = new ExecInput(input, endInput);
        Thread.ofVirtual().name("container-exec").start(() -> separate(output));
    }

    /** The exit code; empty while the program runs. */
    protected abstract OptionalInt exitCode() throws ExecutorException, InterruptedException;

    protected abstract void resizeTerminal(int columns, int rows) throws ExecutorException, InterruptedException;

    /** The program's process, if it runs on this machine. Engines have no request that ends it. */
    protected abstract Optional<ProcessHandle> process() throws ExecutorException, InterruptedException;

    protected abstract void disconnect();

    private void separate(InputStream output) {
        try (output) {
            if (tty) {
                byte[] buffer = new byte[8192];
                for (int count = output.read(buffer); count >= 0; count = output.read(buffer)) {
                    out.write(Arrays.copyOf(buffer, count));
                }
            } else {
                Frames frames = new Frames(output);
                for (Optional<Frames.Frame> frame = frames.next(); frame.isPresent(); frame = frames.next()) {
                    (frame.get().source() == Frames.Source.STDOUT ? out : err).write(frame.get().data());
                }
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            LOG.debug("output of a program ended: {}", e.toString());
        } finally {
            out.close();
            err.close();
            over.countDown();
        }
    }

    /** Whether the output ends within this time. */
    protected final boolean outputEnds(Duration bound) throws InterruptedException {
        return over.await(bound.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public OutputStream stdin() {
        return in;
    }

    @Override
    public InputStream stdout() {
        return out;
    }

    @Override
    public InputStream stderr() {
        return err;
    }

    @Override
    public void resize(int columns, int rows) throws ExecutorException {
        try {
            if (tty) {
                resizeTerminal(columns, rows);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ExecutorException("interrupted", true, e);
        }
    }

    @Override
    public int await() throws ExecutorException, InterruptedException {
        over.await();
        while (true) {
            OptionalInt code = exitCode();
            if (code.isPresent()) {
                return code.getAsInt();
            }
            Pause.sleep(POLL);
        }
    }

    /** Kills the program; on another machine it only sees the end of its input. */
    @Override
    public void close() {
        try {
            process().ifPresent(this::kill);
        } catch (ExecutorException e) {
            LOG.debug("cannot end a program: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        disconnect();
        out.close();
        err.close();
    }

    /** The children of a hanging probe would pile up. Those of a user's program stay, since they may be meant to outlast it. */
    private void kill(ProcessHandle program) {
        List<ProcessHandle> children = isProbe ? program.descendants().toList() : List.of();
        program.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    /** The process, if it belongs to the container: its id may have been reused, or come from another pid namespace. */
    public static Optional<ProcessHandle> inContainer(long pid, String containerId) {
        try {
            return pid > 1 && !containerId.isEmpty()
                    && Files.readString(Path.of("/proc/" + pid + "/cgroup")).contains(containerId)
                            ? ProcessHandle.of(pid)
                            : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // the process has ended
        }
    }
}
