package io.osmia.shell.internal.run;

import com.google.common.io.ByteStreams;
import com.google.gson.Gson;
import com.google.gson.JsonParser;
import io.grpc.StatusRuntimeException;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodeEngines;
import io.osmia.model.ImageReference;
import io.osmia.shell.internal.attach.RawTerminal;
import io.osmia.shell.internal.attach.UserInput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.registry.StoredCredentials;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.Container;
import io.osmia.wire.osmia.ContainersGrpc;
import io.osmia.wire.osmia.CreateContainerRequest;
import io.osmia.wire.osmia.CreateContainerResponse;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.osmia.ShellSize;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A container of the cluster, with the requests that {@code docker run} makes. */
final class ContainerRun implements OneOff {

    private static final int FRAME_HEADER = 8;
    private static final int PIECE = 32 << 10;
    private static final String STOP_SECONDS = "2";
    /** The exit code after SIGPIPE, used when the output pipe is closed. */
    private static final int UNREAD = 128 + 13;

    private final NodeConnection session;
    private final RunOptions options;
    private volatile @Nullable Container container;
    private volatile boolean exited;

    ContainerRun(NodeConnection session, RunOptions options) {
        this.session = session;
        this.options = options;
    }

    @Override
    public void create() throws IOException {
        CreateContainerRequest.Builder request = CreateContainerRequest.newBuilder().setName(options.name)
                .addAllConstraints(options.constraints).addAllNetworks(options.networks(session));
        request.getReservationsBuilder().setMemoryBytes(options.memoryBytes());
        Map<String, Object> host =
                Map.of("Memory", options.memoryBytes(), "NetworkMode",
                        request.getNetworksCount() > 0 ? "none" : "default");
        request.getRecordBuilder().setImage(options.image).setBody(new Gson().toJson(Map.of(
                "Image", options.image, "Cmd", options.command, "Env", options.environment(session),
                "WorkingDir", options.dir, "User", options.user, "Tty", options.tty,
                "OpenStdin", options.interactive, "StdinOnce", options.interactive, "HostConfig", host)));
        CreateContainerResponse created = create(request.build());
        if (created.getOutcome().getStatus() == 404) {
            pull();
            created = create(request.build());
        }
        if (!created.hasContainer()) {
            throw Failure.refused(created.getOutcome().getMessage());
        }
        created.getOutcome().getWarningsList().forEach(warning -> Warning.print(session, warning));
    }

    private synchronized CreateContainerResponse create(CreateContainerRequest request) {
        CreateContainerResponse created =
                ContainersGrpc.newBlockingStub(session.client().channel()).createContainer(request);
        container = created.hasContainer() ? created.getContainer() : null;
        return created;
    }

    private void pull() throws IOException {
        ImageReference image = ImageReference.parse(options.image)
                .orElseThrow(() -> Failure.refused("no such image: " + options.image));
        Warning.print(session, "the chosen node does not have " + options.image + "; pulling it on all nodes");
        EngineRequest.Builder pull = EngineCall.request("", "POST", "/images/create").addQuery(EngineCall
                .pair("fromImage",
                        options.image + (image.tag().isEmpty() && image.digest().isEmpty() ? ":latest" : "")));
        new StoredCredentials(session.surroundings().environment()).find(image.domain(), image.path())
                .ifPresent(auth -> pull.addHeaders(EngineCall.pair("X-Registry-Auth", auth.encode(image.domain()))));
        List<EngineReply> replies =
                NodeEngines.of(session.client()).stream(pull, InputStream.nullInputStream(), (_, _) -> {});
        if (!replies.isEmpty() && replies.stream().noneMatch(EngineReply::isOk)) {
            throw Failure.refused(
                    replies.getFirst().message() + "; 'osmia image push' copies an image that no registry has");
        }
    }

    @Override
    public int run() throws Exception {
        EngineRequest.Builder attach = request("POST", "/attach", "stream", "1", "stdout", "1", "stderr", "1", "stdin",
                options.interactive ? "1" : "0").setUpgrade(true);
        try (EngineCall streams = check(EngineCall.open(session.client().channel(), attach))) {
            send(request("POST", "/start"));
            if (!options.tty) {
                return await(streams);
            }
            try (RawTerminal terminal = new UserInput(session).terminal()) {
                resize(terminal);
                RawTerminal.onResize(() -> resize(terminal));
                return await(streams);
            }
        }
    }

    private int await(EngineCall streams) throws Exception {
        return options.interactive ? new UserInput(session).passTo(streams.output(), () -> exitCode(streams))
                : exitCode(streams);
    }

    private int exitCode(EngineCall streams) throws IOException {
        InputStream in = streams.body();
        if (streams.answer().getMultiplexed()) {
            for (byte[] header = in.readNBytes(FRAME_HEADER); header.length == FRAME_HEADER; header =
                    in.readNBytes(FRAME_HEADER)) {
                if (!show(ByteStreams.limit(in, ByteBuffer.wrap(header).getInt(Integer.BYTES)),
                        header[0] == 1 ? session.out() : session.err())) {
                    return UNREAD;
                }
            }
        } else if (!show(in, session.out())) {
            return UNREAD;
        }
        long code = GoJson.number(JsonParser.parseString(send(request("POST", "/wait"))), "StatusCode");
        exited = true;
        return (int) code;
    }

    /** False if the output pipe is closed. */
    private static boolean show(InputStream in, PrintStream out) throws IOException {
        byte[] piece = new byte[PIECE];
        for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
            out.write(piece, 0, count);
            if (out.checkError()) { // also flushes
                return false;
            }
        }
        return true;
    }

    private void resize(RawTerminal terminal) {
        try {
            ShellSize size = terminal.size();
            send(request("POST", "/resize", "h", Integer.toString(size.getRows()), "w",
                    Integer.toString(size.getColumns())));
        } catch (IOException | Failure | StatusRuntimeException e) {
            // The container has ended already.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void end() {
        Container made = container;
        try {
            if (made != null && !exited) {
                send(request("POST", "/stop", "t", STOP_SECONDS));
            }
            if (made != null && options.remove) {
                send(request("DELETE", "", "force", "1", "v", "1"));
            }
        } catch (IOException | Failure | StatusRuntimeException e) {
            Warning.print(session, "container " + Optional.ofNullable(made).orElseThrow().getEngine().getName()
                    + " may not have been removed: " + e.getMessage());
        }
    }

    /** @param query names and values in turn */
    private EngineRequest.Builder request(String method, String action, String... query) {
        Container made = Optional.ofNullable(container).orElseThrow();
        EngineRequest.Builder request =
                EngineCall.request(made.getNodeId(), method, "/containers/" + made.getEngine().getId() + action);
        for (int i = 0; i < query.length; i += 2) {
            request.addQuery(EngineCall.pair(query[i], query[i + 1]));
        }
        return request;
    }

    private String send(EngineRequest.Builder request) throws IOException {
        try (EngineCall call = check(EngineCall.open(session.client().channel(), request))) {
            return call.text();
        }
    }

    private static EngineCall check(EngineCall call) throws IOException {
        if (call.answer().getStatus() >= 400) {
            try (call) {
                throw Failure.refused(
                        new EngineReply(Node.getDefaultInstance(), call.answer().getStatus(), call.text()).message());
            }
        }
        return call;
    }
}
