package io.osmia.dashboard;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OptimisticUpdate;
import io.osmia.stack.StackOperation;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryShare;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.PageStackRequest;
import io.osmia.wire.osmia.PageStackResponse;
import java.io.IOException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The call {@value #METHOD} or {@value #RESULT_METHOD}. It has a channel of its own, so a page that leaves does not stop a deployment halfway. */
final class StackCall implements PageCall {

    static final String METHOD = "Page/Stack";

    /** Asks for the result of the change with the request's fingerprint, after the connection was lost. */
    static final String RESULT_METHOD = "Page/StackResult";

    private static final Logger LOG = LoggerFactory.getLogger(StackCall.class);

    /** Bytes of heap for a character of the request, as text, tree and message. */
    private static final long CHARACTER = 4;

    private final long id;
    private final String method;
    private final Supplier<ManagedChannel> channels;
    private final WebSocket socket;
    private final Session session;
    private final StackResults results;
    private final Runnable ended;

    /** Only the reader of the socket uses this field. */
    private boolean started;

    StackCall(long id, String method, Supplier<ManagedChannel> channels, WebSocket socket, Session session,
            StackResults results, Runnable ended) {
        this.id = id;
        this.method = method;
        this.channels = channels;
        this.socket = socket;
        this.session = session;
        this.results = results;
        this.ended = ended;
    }

    @Override
    public void send(String json) {
        if (!started) {
            started = true;
            Thread.ofVirtual().name("osmia-dashboard-stack").start(() -> end(answer(json)));
        }
    }

    @Override
    public void halfClose() {
        cancel(Status.INVALID_ARGUMENT.withDescription("the call has no request"));
    }

    @Override
    public void cancel(Status reason) {
        if (!started) {
            end(reason);
        }
    }

    private Status answer(String json) {
        try (MemoryLease memory = MemoryBudget.PROCESS.lease(MemoryShare.of(session.role()))) {
            memory.add(StackOperation.LEAST_MEMORY + CHARACTER * json.length());
            PageStackRequest.Builder request = PageStackRequest.newBuilder();
            JsonFormat.parser().merge(json, request);
            if (session.role() == ClientRole.VIEWER && !isExport(request)) {
                return Status.PERMISSION_DENIED.withDescription("a viewer cannot change a stack");
            }
            String answer =
                    MessageJson.print(respond(request.build(), memory), size -> memory.add(memory.missing(size)));
            socket.send("{\"id\":" + id + ",\"message\":", answer, "}");
            return Status.OK;
        } catch (InvalidProtocolBufferException e) {
            return Status.INVALID_ARGUMENT.withDescription(e.getMessage());
        } catch (StatusRuntimeException e) {
            return e.getStatus();
        } catch (IOException pageHasLeft) {
            return Status.CANCELLED;
        } catch (RuntimeException e) {
            LOG.warn("A page's action on a stack has failed", e);
            return Status.INTERNAL.withDescription(StackResults.INTERNAL_ERROR);
        }
    }

    private static boolean isExport(PageStackRequest.Builder request) {
        return request.getAction() == PageStackRequest.Action.EXPORT && request.getFingerprint().isEmpty();
    }

    private PageStackResponse respond(PageStackRequest request, MemoryLease memory) {
        String fingerprint = request.getFingerprint();
        if (method.equals(RESULT_METHOD)) {
            return results.await(session, fingerprint);
        }
        return fingerprint.isEmpty() ? run(request, memory)
                : results.applyOnce(session, fingerprint, () -> run(request, memory));
    }

    private PageStackResponse run(PageStackRequest request, MemoryLease memory) {
        ManagedChannel api = channels.get();
        try {
            return OptimisticUpdate.of(() -> new StackAction(api, request, memory).run());
        } finally {
            api.shutdownNow();
        }
    }

    private void end(Status status) {
        ended.run();
        try {
            socket.send(BridgedCall.endFrame(id, status));
        } catch (IOException pageHasLeft) {
            // Nobody waits for the status.
        }
    }
}
