package io.osmia.agent.internal.execs;

import io.osmia.agent.EngineMounts;
import io.osmia.agent.internal.task.OneOffTask;
import io.osmia.api.executor.EngineSocket;
import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskExec;
import io.osmia.transport.HttpCall;
import io.osmia.wire.osmia.TerminalSize;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The streams of the own program of a {@link OneOffTask}. Closing them does not end the program, so that a change of the leader
 * cannot cut a migration short.
 */
final class AttachedProgram implements TaskExec.Session {

    private static final Logger LOG = LoggerFactory.getLogger(AttachedProgram.class);
    private static final Duration BOUND = Duration.ofSeconds(30);
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);
    private static final int FRAME_HEADER = 8;

    private final OneOffTask task;
    private final Path socket;
    private final String container;
    private final TerminalSize size;
    private final HttpCall call;
    private final Pipe out = Pipe.open();
    private final Pipe err = Pipe.open();
    private final Thread reader = Thread.ofVirtual().name("program-streams").unstarted(this::separate);
    private volatile boolean closed;

    private AttachedProgram(OneOffTask task, Path socket, String containerId, TerminalSize size) throws IOException {
        this.task = task;
        this.socket = socket;
        this.container = "/containers/" + containerId;
        this.size = size;
        this.call = new HttpCall(socket);
    }

    /** Attaches to the task's container, and lets it start. */
    static AttachedProgram start(OneOffTask task, Executor executor, TerminalSize size) throws ExecutorException {
        if (!(executor instanceof EngineSocket engine && engine.engineSocket().orElse(null) instanceof Path socket)) {
            throw ExecutorException.permanent("task " + task.task().getId()
                    + " is not a container of an engine on a unix socket; use 'osmia stack exec'");
        }
        try {
            AttachedProgram program = new AttachedProgram(task, socket,
                    new EngineMounts(socket).containerOf(task.task().getId()), size);
            program.attach();
            task.start();
            return program;
        } catch (IOException e) {
            throw new ExecutorException("cannot attach to task " + task.task().getId() + ": " + e.getMessage(), true,
                    e);
        }
    }

    private ContainerSpec spec() {
        return task.task().getSpec().getContainer();
    }

    private void attach() throws IOException {
        try {
            call.send("POST " + container + "/attach?stream=1&stdout=1&stderr=1&stdin=" + spec().getOpenStdin(),
                    List.of("Host: docker", "Connection: Upgrade", "Upgrade: tcp"), "");
            if (call.status() >= 300) {
                throw new IOException(call.within(BOUND).text().strip());
            }
            reader.start();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Rule 6.15.11. */
    private void separate() {
        try (OutputStream output = Channels.newOutputStream(out.sink());
                OutputStream errors = Channels.newOutputStream(err.sink())) {
            InputStream in = call.body();
            if (spec().getTty()) {
                in.transferTo(output);
                return;
            }
            byte[] header = new byte[FRAME_HEADER];
            while (in.readNBytes(header, 0, FRAME_HEADER) == FRAME_HEADER) {
                byte[] frame = in.readNBytes(ByteBuffer.wrap(header).getInt(Integer.BYTES));
                (header[0] == 1 ? output : errors).write(frame);
            }
        } catch (IOException e) {
            LOG.debug("stack run: the output has ended: {}", e.toString());
        }
    }

    @Override
    public OutputStream stdin() {
        return !spec().getOpenStdin() ? OutputStream.nullOutputStream() : new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                call.write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                call.write(Arrays.copyOfRange(bytes, offset, offset + length));
            }

            @Override
            public void close() throws IOException {
                call.endOutput();
            }
        };
    }

    @Override
    public InputStream stdout() {
        return Channels.newInputStream(out.source());
    }

    @Override
    public InputStream stderr() {
        return Channels.newInputStream(err.source());
    }

    @Override
    public void resize(int columns, int rows) {
        try (HttpCall resize = new HttpCall(socket).within(BOUND)) {
            resize.send("POST " + container + "/resize?w=" + columns + "&h=" + rows, "").status();
        } catch (IOException e) {
            LOG.debug("stack run: the terminal was not resized: {}", e.toString());
        }
    }

    @Override
    public int await() throws ExecutorException, InterruptedException {
        await(TaskState.RUNNING);
        if (spec().getTty()) {
            resize(size.getColumns(), size.getRows());
        }
        await(TaskState.COMPLETE);
        TaskStatus status = task.status();
        int code = status.getContainer().getExitCode();
        if (code == 0 && status.getState() != TaskState.COMPLETE) {
            throw ExecutorException.permanent(
                    status.getErr().isEmpty() ? "task " + task.task().getId() + " was stopped" : status.getErr());
        }
        reader.join();
        return code;
    }

    /** Tells the client why it waits. */
    private void await(TaskState state) throws InterruptedException {
        Set<String> told = new HashSet<>();
        while (!closed && !task.reaches(state, LOOK_AGAIN)) {
            try {
                if (task.obstacle().orElse(null) instanceof String obstacle && told.add(obstacle)) {
                    err.sink().write(StandardCharsets.UTF_8.encode("osmia: " + obstacle + "\r\n"));
                }
            } catch (IOException e) {
                LOG.debug("stack run: the output has ended: {}", e.toString());
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        for (Closeable part : List.of(call, out.sink(), out.source(), err.sink(), err.source())) {
            try {
                part.close();
            } catch (IOException e) {
                LOG.debug("stack run: a stream was not closed: {}", e.toString());
            }
        }
    }
}
