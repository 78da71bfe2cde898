package io.osmia.executor.podman.internal;

import com.google.gson.JsonObject;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskExec;
import io.osmia.executor.shared.engine.ExecSession;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import okhttp3.Request;
import okhttp3.Response;
import okio.Okio;
import okio.Socket;

/** The requests for an additional program in a container of Podman. */
final class PodmanExec extends ExecSession {

    private static final Duration BEGIN = Duration.ofSeconds(10);
    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;

    private final PodmanApi api;
    private final String container;
    private final String id;
    private final PodmanApi.Stream stream;
    private final Socket socket;

    private PodmanExec(PodmanApi api, String container, String id, TaskExec.ExecRequest wanted, PodmanApi.Stream stream,
            Socket socket,
            OutputStream input) {
        super(wanted, Okio.buffer(socket.getSource()).inputStream(), input, input);
        this.api = api;
        this.container = container;
        this.id = id;
        this.stream = stream;
        this.socket = socket;
    }

    /** The session has its own client, because that of the executor is closed at a swap. */
    static PodmanExec start(Path engine, String container, TaskExec.ExecRequest wanted)
            throws ExecutorException, InterruptedException {
        PodmanApi api = new PodmanApi(engine); // it keeps nothing open between calls
        JsonObject request = new JsonObject();
        request.add("Cmd", Json.array(wanted.command()));
        Json.addUnlessEmpty(request, "Env", wanted.env());
        Json.addUnlessEmpty(request, "WorkingDir", wanted.dir());
        Json.addUnlessEmpty(request, "User", wanted.user());
        request.addProperty("Tty", wanted.tty());
        request.addProperty("AttachStdin", wanted.stdin());
        request.addProperty("AttachStdout", true);
        request.addProperty("AttachStderr", true);
        Answer made = api.post(PodmanApi.at("containers", container, "exec"), request, Containers.BOUND);
        if (!made.ok()) {
            throw Refusals.never("container " + container + ": cannot run " + wanted.command() + ": "
                    + made.complaint());
        }
        String id = Json.text(made.object(), "Id");
        JsonObject how = new JsonObject();
        how.addProperty("Detach", false);
        how.addProperty("Tty", wanted.tty());
        if (wanted.columns() > 0 && wanted.rows() > 0) {
            how.addProperty("w", wanted.columns());
            how.addProperty("h", wanted.rows());
        }
        Request.Builder start = PodmanApi.posting(PodmanApi.at("exec", id, "start"), how)
                .header("Connection", "Upgrade")
                .header("Upgrade", "tcp");
        PodmanApi.Stream stream = api.stream(start.build());
        Response response = stream.response();
        Socket socket = response.socket();
        if (socket == null) {
            try (stream) {
                throw Refusals.never("container " + container + ": cannot run " + wanted.command() + ": "
                        + Answer.of(response.code(), response.body().string()).complaint());
            } catch (IOException e) {
                throw api.failed(e, Duration.ZERO);
            }
        }
        PodmanExec session = new PodmanExec(api, container, id, wanted, stream, socket,
                Okio.buffer(socket.getSink()).outputStream());
        try {
            session.awaitBegin(wanted);
        } catch (ExecutorException | InterruptedException e) {
            session.close();
            throw e;
        }
        return session;
    }

    /** Podman reports a missing program on the connection, and by an exit code before anything was started. */
    private void awaitBegin(TaskExec.ExecRequest wanted) throws ExecutorException, InterruptedException {
        long end = System.nanoTime() + BEGIN.toNanos();
        while (System.nanoTime() < end) {
            JsonObject now = look();
            long code = Json.number(now, "ExitCode");
            if (!Json.flag(now, "Running") && (code == NOT_EXECUTABLE || code == NOT_FOUND)) {
                throw Refusals.never("container " + container + ": there is no program " + wanted.command().getFirst()
                        + " that can be run in it");
            }
            if (Json.flag(now, "Running") || code != 0 || outputEnds(POLL)) {
                return;
            }
        }
    }

    private JsonObject look() throws ExecutorException, InterruptedException {
        Answer answer = api.get(PodmanApi.at("exec", id, "json"), Containers.BOUND);
        if (!answer.ok()) {
            throw Refusals.never("container " + container + ": the program is gone: " + answer.complaint());
        }
        return answer.object();
    }

    @Override
    protected void resizeTerminal(int columns, int rows) throws ExecutorException, InterruptedException {
        Answer answer = api.post(
                PodmanApi.at("exec", id, "resize")
                        .addQueryParameter("w", Integer.toString(columns))
                        .addQueryParameter("h", Integer.toString(rows)),
                null, Containers.BOUND);
        if (!answer.ok()) {
            throw ExecutorException.temporary(
                    "podman: container " + container + ": cannot resize: " + answer.complaint());
        }
    }

    @Override
    protected OptionalInt exitCode() throws ExecutorException, InterruptedException {
        JsonObject now = look();
        return Json.flag(now, "Running") ? OptionalInt.empty()
                : OptionalInt.of((int) Json.number(now, "ExitCode") & 0xff);
    }

    @Override
    protected Optional<ProcessHandle> process() throws ExecutorException, InterruptedException {
        JsonObject now = look();
        return Json.flag(now, "Running") ? inContainer(Json.number(now, "Pid"), Json.text(now, "ContainerID"))
                : Optional.empty();
    }

    @Override
    protected void disconnect() {
        socket.cancel();
        try {
            stdin().close(); // OkHttp requires that both directions are closed
        } catch (IOException e) {
            // the connection was cancelled
        }
        stream.close();
    }
}
