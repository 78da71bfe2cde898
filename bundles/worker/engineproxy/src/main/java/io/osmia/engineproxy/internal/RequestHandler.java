package io.osmia.engineproxy.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.osmia.engineproxy.internal.engine.NodeEngine;
import io.osmia.engineproxy.internal.engine.VolumeHolder;
import io.osmia.transport.HttpCall;
import io.osmia.transport.ResumableCall;
import io.osmia.wire.Times;
import io.osmia.wire.engine.EngineRoute.Trait;
import io.osmia.wire.engine.PathState;
import io.osmia.wire.osmia.EngineAnswer;
import io.osmia.wire.osmia.EngineFailure;
import io.osmia.wire.osmia.EngineInput;
import io.osmia.wire.osmia.EngineOutput;
import io.osmia.wire.osmia.EnginePair;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.osmia.EnginesGrpc;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes one request from the leader to the engine, and its answer back. Each direction has a thread. */
final class RequestHandler {

    private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);

    /** Most bytes in one message. */
    private static final int PIECE = 128 << 10;
    private static final String VOLUMES = "/volumes/";

    private final ResumableCall<EngineOutput, EngineInput> leader;
    private final NodeEngine engine;
    private final CompletableFuture<Boolean> upgraded = new CompletableFuture<>();

    private RequestHandler(ResumableCall<EngineOutput, EngineInput> leader, NodeEngine engine) {
        this.leader = leader;
        this.engine = engine;
    }

    /** Opens the call for a request that waits at the leader, on a new thread. */
    static void answer(String callId, Channel manager, NodeEngine engine, OpenTransfers transfers) {
        Thread.ofVirtual().name("engine-request").start(() -> open(callId, manager, engine, transfers));
    }

    private static void open(String callId, Channel manager, NodeEngine engine, OpenTransfers transfers) {
        BlockingClientCall<EngineOutput, EngineInput> call =
                ClientCalls.blockingBidiStreamingCall(manager, EnginesGrpc.getAnswerMethod(), CallOptions.DEFAULT);
        try {
            call.write(EngineOutput.newBuilder().setCallId(callId).build());
            EngineInput first = call.read();
            if (first == null) {
                return;
            }
            boolean handedOver = first.getStart().hasReceived() && transfers.resume(call, first);
            if (!handedOver) {
                new RequestHandler(transfers.begin(call, first), engine).run(first, transfers);
            }
        } catch (StatusException | InterruptedException e) {
            LOG.debug("a request to the engine has ended early: {}", e.toString());
            call.cancel("the request has ended", null);
        }
    }

    private void run(EngineInput first, OpenTransfers transfers) throws StatusException, InterruptedException {
        try {
            if (first.getStart().hasReceived()) {
                fail(Status.NOT_FOUND.withDescription(engine.nodeName() + " cannot continue this transfer; repeat it"));
            } else {
                serve(first);
            }
            drain();
        } finally {
            transfers.end(leader);
            leader.cancel("the request has ended");
        }
    }

    /** Waits until the leader has the whole answer, which cancelling would discard. */
    private void drain() throws StatusException, InterruptedException {
        while (leader.read() != null) {
            // Input after the end of the answer has no reader.
        }
    }

    private void serve(EngineInput first) throws StatusException, InterruptedException {
        try {
            NodeEngine.Current node = engine.current();
            RequestGate.Admitted admitted =
                    RequestGate.admit(node, engine.nodeName(), first.getStart(), first.getRights());
            if (admitted.route().name().equals(PathState.ROUTE)) {
                describe(Path.of(admitted.request().getQuery(0).getValue()));
                return;
            }
            if (admitted.request().getMethod().equals("DELETE") && admitted.request().getPath().startsWith(VOLUMES)) {
                new VolumeHolder(node).release(admitted.request().getPath().substring(VOLUMES.length()));
            }
            Optional<AnswerFilters.Filter> filter = AnswerFilters.of(admitted, node, first.getRights());
            pass(node, admitted, filter);
        } catch (NoSuchObjectException e) {
            notFound(String.valueOf(e.getMessage()));
        } catch (StatusException e) {
            fail(e.getStatus());
        } catch (IOException e) {
            fail(Status.UNAVAILABLE.withDescription(
                    "the request to the container engine of " + engine.nodeName() + " failed: "
                            + (e instanceof ClosedChannelException ? "it does not answer" : e.getMessage())));
        } catch (RuntimeException e) {
            LOG.warn("a request to the container engine failed", e);
            fail(Status.INTERNAL.withDescription("the request failed on " + engine.nodeName() + ": " + e));
        }
    }

    private void pass(NodeEngine.Current node, RequestGate.Admitted admitted, Optional<AnswerFilters.Filter> filter)
            throws IOException, StatusException, InterruptedException {
        HttpCall connection = node.engine().open(admitted.request());
        Thread input = Thread.ofVirtual().name("engine-input").start(() -> feed(connection, node, admitted));
        try (connection) {
            EngineAnswer.Builder answer = EngineAnswer.newBuilder().setStatus(connection.status());
            connection.headers()
                    .forEach(header -> answer.addHeadersBuilder().setName(header.getKey()).setValue(header.getValue()));
            upgraded.complete(answer.getStatus() == 101);
            boolean ok = answer.getStatus() < 300;
            EngineOutput.Builder head = EngineOutput.newBuilder()
                    .setAnswer(answer.setMultiplexed(ok && admitted.multiplexed())
                            .setTime(Times.of(Instant.now())));
            if (ok && filter.isPresent()) {
                send(head);
                sendFiltered(connection.body(), filter.get());
            } else if (connection.hasWholeBody()) {
                send(head.setData(ByteString.readFrom(connection.body())).setEnd(true));
            } else {
                send(head);
                sendBody(connection.body());
            }
        } finally {
            upgraded.complete(false);
            input.interrupt();
            input.join();
        }
    }

    private void sendBody(InputStream body) throws IOException, StatusException, InterruptedException {
        byte[] piece = new byte[PIECE];
        for (int count = body.read(piece); count >= 0; count = body.read(piece)) {
            send(EngineOutput.newBuilder().setData(ByteString.copyFrom(piece, 0, count)));
        }
        send(EngineOutput.newBuilder().setEnd(true));
    }

    /** Engines write each JSON document on one line. */
    private void sendFiltered(InputStream body, AnswerFilters.Filter filter)
            throws IOException, StatusException, InterruptedException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(body, UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            JsonElement document = JsonParser.parseString(line);
            if (!line.isBlank() && filter.apply(document)) {
                ByteString text = ByteString.copyFromUtf8(document + "\n");
                for (int done = 0; done < text.size(); done += PIECE) {
                    send(EngineOutput.newBuilder().setData(text.substring(done, Math.min(text.size(), done + PIECE))));
                }
            }
        }
        send(EngineOutput.newBuilder().setEnd(true));
    }

    /** Passes the client's input on, and closes the connection when the client has gone. */
    private void feed(HttpCall connection, NodeEngine.Current node, RequestGate.Admitted admitted) {
        boolean archive = admitted.route().has(Trait.ARCHIVE);
        boolean open = !IncomingImage.needsChanges(admitted.request(), node);
        if (!open) {
            feedImage(connection, node, admitted.request());
        }
        try {
            for (EngineInput next = leader.read(); next != null; next = leader.read()) {
                open = open && write(connection, next, archive);
            }
        } catch (StatusException | InterruptedException e) {
            LOG.debug("the input of a request to the engine has ended: {}", e.toString());
        }
        connection.close();
    }

    /** After a failure the engine gets an incomplete archive, and reports that. */
    private void feedImage(HttpCall connection, NodeEngine.Current node, EngineRequest request) {
        try (OutputStream body = connection.chunks()) {
            IncomingImage.pass(request, node.engine(), new RequestBody(leader), body);
        } catch (IOException e) {
            LOG.debug("an image has not reached the engine: {}", e.toString());
        }
    }

    /** False if the engine gets no further input. */
    private boolean write(HttpCall connection, EngineInput input, boolean archive) {
        byte[] data = input.getData().toByteArray();
        try {
            if (archive) {
                if (data.length > 0) {
                    connection.writeChunk(data);
                }
                if (input.getEnd()) {
                    connection.writeChunk(new byte[0]);
                }
            } else if (upgraded.join()) { // before an upgrade, the engine would read the bytes as another request
                connection.write(data);
                if (input.getEnd()) {
                    connection.endOutput();
                }
            }
            return !input.getEnd();
        } catch (IOException e) {
            LOG.debug("the engine takes no more input: {}", e.toString());
            return false;
        }
    }

    private void describe(Path path) throws StatusException, InterruptedException {
        send(EngineOutput.newBuilder().setAnswer(EngineAnswer.newBuilder().setStatus(200))
                .setData(ByteString.copyFromUtf8(PathState.of(path).line())).setEnd(true));
    }

    private void notFound(String message) throws StatusException, InterruptedException {
        JsonObject error = new JsonObject();
        error.addProperty("message", message);
        send(EngineOutput.newBuilder()
                .setAnswer(EngineAnswer.newBuilder().setStatus(404)
                        .addHeaders(EnginePair.newBuilder().setName("Content-Type").setValue("application/json")))
                .setData(ByteString.copyFromUtf8(error + "\n"))
                .setEnd(true));
    }

    private void fail(Status status) throws StatusException, InterruptedException {
        leader.abandon(); // the client could take the failure for an outage
        send(EngineOutput.newBuilder().setFailure(EngineFailure.newBuilder()
                .setCode(status.getCode().value())
                .setMessage(String.valueOf(status.getDescription()))));
    }

    /** Blocks while the client is behind. */
    private void send(EngineOutput.Builder message) throws StatusException, InterruptedException {
        if (!leader.write(message.build())) {
            throw Status.CANCELLED.asException();
        }
    }
}
