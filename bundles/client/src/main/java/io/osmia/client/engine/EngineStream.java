package io.osmia.client.engine;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.osmia.transport.Reconnection;
import io.osmia.transport.ResumableCall;
import io.osmia.wire.engine.EngineRoute;
import io.osmia.wire.osmia.EngineInput;
import io.osmia.wire.osmia.EngineOutput;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.osmia.EnginesGrpc;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The messages of one {@link EngineCall}. A transfer of images continues on a new call after an outage, if its node supports that. */
final class EngineStream {

    /** The way to a node has up to four connections, each with a window of 1 MiB. */
    private static final int KEPT_BYTES = 8 << 20;

    private final Channel channel;
    private final EngineRequest request;
    private final Context context = Context.current();
    private final ResumableCall<EngineInput, EngineOutput> call;
    private volatile boolean nodeResumes;
    private volatile boolean closed;

    EngineStream(Channel channel, EngineRequest.Builder wanted) throws InterruptedException {
        boolean transfer = EngineRoute.has(wanted, EngineRoute.Trait.RESUMABLE);
        this.channel = channel;
        this.request = wanted.clone().setTransferId(transfer ? UUID.randomUUID().toString() : "").build();
        this.call = new ResumableCall<>(open(channel, request), transfer ? KEPT_BYTES : 0,
                end -> nodeResumes && Reconnection.isOutage(end), this::reconnect);
    }

    private static BlockingClientCall<EngineInput, EngineOutput> open(Channel channel, EngineRequest start)
            throws InterruptedException {
        BlockingClientCall<EngineInput, EngineOutput> opened = ClientCalls.blockingBidiStreamingCall(channel,
                EngineRoute.has(start, EngineRoute.Trait.READ) ? EnginesGrpc.getReadMethod()
                        : EnginesGrpc.getSendMethod(),
                CallOptions.DEFAULT);
        try {
            opened.write(EngineInput.newBuilder().setStart(start).build());
        } catch (StatusException e) {
            // Reading gives the reason.
        }
        return opened;
    }

    private void reconnect(Status why) {
        Thread.ofVirtual().name("osmia-engine-reconnect").start(context.wrap(() -> {
            if (!Reconnection.after(why, this::tryResume).orElse(false)) {
                call.abandon();
            }
        }));
    }

    private boolean tryResume() throws StatusException, InterruptedException {
        if (closed) {
            return false;
        }
        BlockingClientCall<EngineInput, EngineOutput> next = open(channel, EngineRequest.newBuilder()
                .setNodeId(request.getNodeId()).setTransferId(request.getTransferId()).setReceived(call.suspend())
                .build());
        EngineOutput first = next.read();
        boolean resumed = first != null && first.hasReceived() && call.resume(next, first.getReceived());
        if (!resumed) {
            next.cancel("the transfer cannot continue", null);
        }
        return resumed;
    }

    /** False if the stream has ended; reading then gives the reason. */
    boolean write(EngineInput message) throws InterruptedException {
        if (call.write(message)) {
            return true;
        }
        call.abandon(); // the writer stops, so a continued request would wait for its input forever
        return false;
    }

    /** Null at the end. */
    @Nullable
    EngineOutput read() throws StatusException, InterruptedException {
        EngineOutput message = call.read();
        if (message != null && message.hasReceived()) {
            nodeResumes = true;
            message = call.read();
        }
        if (message != null && message.getEnd()) {
            awaitStatus();
        }
        return message;
    }

    /** Waiting for the status keeps the call from being recorded as cancelled. */
    private void awaitStatus() throws InterruptedException {
        call.abandon();
        try {
            call.read();
        } catch (StatusException e) {
            // The answer is complete.
        }
    }

    void close() {
        closed = true;
        call.cancel("the client has ended the request");
    }
}
