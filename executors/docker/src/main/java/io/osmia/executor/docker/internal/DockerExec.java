package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskExec.ExecRequest;
import io.osmia.executor.shared.Pause;
import io.osmia.executor.shared.engine.ExecSession;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The requests for an additional program in a container of Docker. */
final class DockerExec extends ExecSession {

    private static final Logger LOG = LoggerFactory.getLogger(DockerExec.class);

    private final Engine engine;
    private final String container;
    private final String exec;
    private final ProgramConnection connection;

    private DockerExec(Engine engine, String container, String exec, ExecRequest request,
            ProgramConnection connection) {
        super(request, connection.output(), connection.input(), connection.end());
        this.engine = engine;
        this.container = container;
        this.exec = exec;
        this.connection = connection;
    }

    /** The session has its own client, because that of the executor is closed at a swap. */
    static DockerExec start(Settings settings, Container container, ExecRequest request)
            throws EngineException, InterruptedException {
        Engine engine = new Engine(settings);
        try {
            return start(engine, container, request);
        } catch (EngineException | InterruptedException | RuntimeException e) {
            engine.close();
            throw e;
        }
    }

    private static DockerExec start(Engine engine, Container container, ExecRequest request)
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
        String exec = engine.post("/containers/" + container.id() + "/exec", body, bound, "create an exec instance")
                .body()
                .path("Id")
                .asText();
        ObjectNode start = Engine.JSON.createObjectNode().put("Detach", false).put("Tty", request.tty());
        ProgramConnection connection = engine.program("/exec/" + exec + "/start", start, "start a program");
        DockerExec session = new DockerExec(engine, container.id(), exec, request, connection);
        session.awaitStart();
        if (request.tty() && request.columns() > 0 && request.rows() > 0) {
            session.fit(request.columns(), request.rows());
        }
        return session;
    }

    /** Resizes the terminal. A failure is only logged: the program works with a wrong size, or has ended already. */
    private void fit(int columns, int rows) throws InterruptedException {
        try {
            resizeTerminal(columns, rows);
        } catch (ExecutorException e) {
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
                        && outputEnds(Duration.ofNanos(end - System.nanoTime()))) {
                    byte[] why = stdout().readAllBytes();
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
        return engine.get("/exec/" + exec + "/json", "inspect an exec instance");
    }

    @Override
    protected void resizeTerminal(int columns, int rows) throws ExecutorException, InterruptedException {
        try {
            engine.post("/exec/" + exec + "/resize?h=" + rows + "&w=" + columns, null, engine.settings().call(),
                    "resize a terminal");
        } catch (EngineException e) {
            throw new ExecutorException("docker: cannot resize a terminal: " + e.getMessage(), true, e);
        }
    }

    @Override
    protected OptionalInt exitCode() throws ExecutorException, InterruptedException {
        try {
            JsonNode state = state();
            return state.path("Running").asBoolean() ? OptionalInt.empty()
                    : OptionalInt.of(state.path("ExitCode").asInt());
        } catch (EngineException e) {
            throw new ExecutorException("docker: cannot get the exit code of a program: " + e.getMessage(),
                    e.temporary(), e);
        }
    }

    @Override
    protected Optional<ProcessHandle> process() throws EngineException, InterruptedException {
        if (!engine.settings().unix()) {
            return Optional.empty();
        }
        JsonNode state = state();
        return state.path("Running").asBoolean() ? inContainer(state.path("Pid").asLong(), container)
                : Optional.empty();
    }

    @Override
    protected void disconnect() {
        connection.close();
        engine.close();
    }
}
