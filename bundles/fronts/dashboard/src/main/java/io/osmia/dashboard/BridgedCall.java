package io.osmia.dashboard;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.osmia.client.text.MissingCall;
import io.osmia.transport.memory.CountedAnswers;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryRefusal;
import io.osmia.transport.memory.MemoryShare;
import io.osmia.wire.HeapSize;
import io.osmia.wire.RefusalReason;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One call of a page. The next answer is requested when the last one is written, so a slow page slows the call down. */
final class BridgedCall extends ClientCall.Listener<ByteString> implements PageCall {

    /** How long a request may hold up the other calls of the page while the manager does not read it. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final CallOptions OPTIONS =
            CallOptions.DEFAULT.withExecutor(task -> Thread.ofVirtual().name("osmia-dashboard-call").start(task));

    private final long id;
    private final ApiMethod method;
    private final ClientCall<Message, ByteString> call;
    private final WebSocket socket;
    private final Runnable ended;
    private final MemoryLease requestMemory;
    private final MemoryLease answerMemory;

    // all below: guarded by this
    private boolean sent;
    private boolean inputClosed;
    private @Nullable Status cancellation;

    BridgedCall(long id, ApiMethod method, Channel api, WebSocket socket, MemoryShare share, Runnable ended) {
        this.id = id;
        this.method = method;
        this.requestMemory = MemoryBudget.PROCESS.lease(share);
        this.answerMemory = MemoryBudget.PROCESS.lease(share);
        this.call = api.newCall(method.descriptor(answerMemory), OPTIONS);
        this.socket = socket;
        this.ended = ended;
    }

    void start() {
        call.start(this, new Metadata());
        call.request(1);
    }

    @Override
    public synchronized void send(String json) throws InterruptedIOException {
        try {
            Message request = method.request(json);
            if (sent && !awaitReady()) {
                cancel(Status.RESOURCE_EXHAUSTED
                        .withDescription("the manager is not reading the input of this call; try again"));
            } else if (!inputClosed) {
                requestMemory.add(sent ? 0 : HeapSize.of(request)); // a handler keeps the first request
                sent = true;
                call.sendMessage(request);
            }
        } catch (MemoryRefusal refusal) {
            cancel(refusal.getStatus());
        } catch (InvalidProtocolBufferException e) {
            cancel(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
        } catch (InterruptedException e) {
            throw new InterruptedIOException("the connection is closed");
        }
    }

    private synchronized boolean awaitReady() throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!inputClosed && !call.isReady()) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    @Override
    public synchronized void halfClose() {
        if (!inputClosed) {
            inputClosed = true;
            call.halfClose();
        }
    }

    @Override
    public synchronized void cancel(Status reason) {
        inputClosed = true;
        cancellation = reason;
        call.cancel("cancelled by the dashboard", null);
    }

    @Override
    public synchronized void onReady() {
        notifyAll();
    }

    @Override
    public void onMessage(ByteString answer) {
        try {
            String json = method.json(answer, answerMemory);
            // A page that reads slowly holds only the answer and its text.
            answerMemory.release(answerMemory.size() - answer.size() - 2L * json.length());
            socket.send("{\"id\":" + id + ",\"message\":", json, "}");
            answerMemory.releaseAll();
            call.request(1);
        } catch (MemoryRefusal refusal) {
            cancel(refusal.getStatus());
        } catch (IOException e) {
            cancel(Status.INTERNAL.withDescription("the answer cannot be sent: " + e.getMessage()));
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        ended.run();
        requestMemory.close();
        answerMemory.close();
        try {
            socket.send(endFrame(id,
                    closeInput(RefusalReason.of(status, trailers).on(CountedAnswers.withRefusal(status)))));
        } catch (IOException pageHasLeft) {
            // Nobody waits for the status.
        }
    }

    private synchronized Status closeInput(Status status) {
        inputClosed = true;
        notifyAll();
        return cancellation == null ? status : cancellation;
    }

    static String endFrame(long id, Status status) {
        JsonObject frame = new JsonObject();
        frame.addProperty("id", id);
        frame.addProperty("code", status.getCode().name());
        frame.addProperty("reason", RefusalReason.of(status).code().name());
        frame.addProperty("description",
                Objects.requireNonNullElse(MissingCall.explained(status).getDescription(), ""));
        return frame.toString();
    }
}
