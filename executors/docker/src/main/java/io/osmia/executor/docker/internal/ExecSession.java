package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskExec;
import io.osmia.api.executor.TaskExec.ExecRequest;
import io.osmia.executor.shared.Pause;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An additional program in a container. */
final class ExecSession implements TaskExec.Session {

    private static final Logger LOG = LoggerFactory.getLogger(ExecSession.class);

    private static final Duration POLL = Duration.ofMillis(20);

    private final Engine engine;
    private final String container;
    private final String exec;
    private final boolean tty;
    private final ProgramConnection connection;
    private final ExecOutput out = new ExecOutput();
    private final ExecOutput err = new ExecOutput();
    private final CountDownLatch over = new CountDownLatch(1);
    private final Thread reader;

    private ExecSession(
            Engine engine, String container, String exec, boolean tty, ProgramConnection connection) {
        this.engine = engine;
        this.container = container;
        this.exec = exec;
        this.tty = tty;
        this.connection = connection;
        this.reader = Thread.ofVirtual().name("docker-exec").start(this::run);
    }

    static ExecSession start(Engine engine, Container container, ExecRequest request)
            throws EngineException, InterruptedException {
        ObjectNode body = Engine.JSON.createObjectNode()
                .put("AttachStdin", request.stdin())
                .put("AttachStdout", true)
                .put("AttachStderr", true)
                .put("Tty", request.tty())
                .put("WorkingDir", request.dir())
                .put("User", request.user());
        ContainerRequest.strings(body, "Cmd", request.command());
        ContainerRequest.strings(body, "Env", request.env());
        Duration bound = engine.settings().call();
        String exec = engine.post("/containers/" + container.id() + "/exec", body, bound, "make a program ready")
                .body()
                .path("Id")
                .asText();
        ObjectNode start = Engine.JSON.createObjectNode().put("Detach", false).put("Tty", request.tty());
        ProgramConnection connection = engine.program("/exec/" + exec + "/start", start, "start a program");
        ExecSession session = new ExecSession(engine, container.id(), exec, request.tty(), connection);
        session.awaitStart();
        if (request.tty() && request.columns() > 0 && request.rows() > 0) {
            session.fit(request.columns(), request.rows());
        }
        return session;
    }

    /** Resizes the terminal. A failure is only logged: the program works with a wrong size, or has ended already. */
    private void fit(int columns, int rows) throws InterruptedException {
        try {
            send(columns, rows);
        } catch (EngineException e) {
            LOG.debug("a terminal in container {} keeps its size: {}", container, e.toString());
        }
    }

    /**
     * The engine reports only after its response whether the program could be started; the reason for a failure is in
     * the output.
     */
    private void awaitStart() throws EngineException, InterruptedException {
        long end = System.nanoTime() + engine.settings().work().toNanos();
        try {
            while (System.nanoTime() < end) {
                JsonNode state = state();
                if (state.path("Pid").asLong() > 0) {
                    return;
                }
                if (state.path("ExitCode").isNumber()
                        && !state.path("Running").asBoolean()
                        && over.await(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS)) {
                    byte[] why = out.readNBytes(out.available());
                    throw EngineException.refused(400, new String(why, StandardCharsets.UTF_8).strip());
                }
                Pause.sleep(POLL);
            }
            throw EngineException.timeout("the engine at " + engine.settings().host()
                    + " did not start a program within " + engine.settings().work().toSeconds() + " s");
        } catch (EngineException | InterruptedException e) {
            close();
            throw e;
        } catch (IOException e) {
            close();
            throw engine.unreachable(e);
        }
    }

    private JsonNode state() throws EngineException, InterruptedException {
        return engine.get("/exec/" + exec + "/json", "tell about a program");
    }

    private void run() {
        try {
            if (tty) {
                byte[] buffer = new byte[8192];
                InputStream body = connection.output();
                for (int count = body.read(buffer); count >= 0; count = body.read(buffer)) {
                    out.write(Arrays.copyOf(buffer, count));
                }
            } else {
                Frames frames = new Frames(connection.output());
                for (Optional<Frames.Frame> frame = frames.next(); frame.isPresent(); frame = frames.next()) {
                    (frame.get().source() == Frames.Source.STDOUT ? out : err).write(frame.get().data());
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("output of a program in container {} ended: {}", container, e.toString());
        } catch (InterruptedException e) {
            LOG.debug("output of a program in container {} has no reader any more", container);
        } finally {
            out.end();
            err.end();
            over.countDown();
            connection.close(); // nobody reads the input any more, for which a writer may be waiting
        }
    }

    @Override
    public OutputStream stdin() {
        return connection.input();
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
        if (!tty) {
            return;
        }
        try {
            send(columns, rows);
        } catch (EngineException e) {
            throw new ExecutorException("docker: cannot resize a terminal: " + e.getMessage(), true, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ExecutorException("docker: interrupted", true, e);
        }
    }

    private void send(int columns, int rows) throws EngineException, InterruptedException {
        engine.post(
                "/exec/" + exec + "/resize?h=" + rows + "&w=" + columns,
                null,
                engine.settings().call(),
                "resize a terminal");
    }

    @Override
    public int await() throws ExecutorException, InterruptedException {
        over.await();
        try {
            while (true) {
                JsonNode state = state();
                if (!state.path("Running").asBoolean()) {
                    return state.path("ExitCode").asInt();
                }
                Pause.sleep(POLL);
            }
        } catch (EngineException e) {
            throw new ExecutorException(
                    "docker: cannot get the exit code of a program: " + e.getMessage(), EngineFailures.temporary(e), e);
        }
    }

    @Override
    public void close() {
        try {
            kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        connection.close();
        reader.interrupt();
    }

    /**
     * Ends the program. The engine has no request for that. If the engine runs on this machine, the process is killed;
     * otherwise the program only sees the end of its input.
     */
    private void kill() throws InterruptedException {
        if (!engine.settings().unix() || engine.closed()) {
            return;
        }
        try {
            JsonNode state = state();
            long pid = state.path("Pid").asLong();
            if (state.path("Running").asBoolean() && pid > 1 && inContainer(pid)) {
                ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
            }
        } catch (EngineException | IOException e) {
            LOG.debug("cannot end a program in container {}: {}", container, e.toString());
        }
    }

    /** Checks the process id, which may belong to another process if the engine is in another pid namespace. */
    private boolean inContainer(long pid) throws IOException {
        Path cgroup = Path.of("/proc", Long.toString(pid), "cgroup");
        return Files.exists(cgroup) && Files.readString(cgroup).contains(container);
    }
}
