package io.osmia.dispatcher.internal.logs;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.swarmkit.SubscribeLogsMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stream to one client. A publisher is asked for its next message only when the client has taken the last one, so
 * each of them has at most one message waiting here. Thread-safe.
 */
final class ClientStream {

    private record Waiting(SubscribeLogsMessage message, Runnable taken) {}

    private final ServerCallStreamObserver<SubscribeLogsMessage> call;
    // the following are guarded by this
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private @Nullable Status end;
    private boolean closed;

    /**
     * Has to be created in the gRPC handler, before the handler returns.
     *
     * @param gone called when the client has cancelled the call
     */
    ClientStream(StreamObserver<SubscribeLogsMessage> observer, Runnable gone) {
        call = (ServerCallStreamObserver<SubscribeLogsMessage>) observer;
        call.setOnReadyHandler(this::flush);
        call.setOnCancelHandler(() -> {
            flush();
            gone.run();
        });
    }

    /**
     * Sends a message as soon as the client is ready for it.
     *
     * @param taken called when the message has been sent, or is not wanted any more
     */
    void send(SubscribeLogsMessage message, Runnable taken) {
        synchronized (this) {
            waiting.add(new Waiting(message, taken));
        }
        flush();
    }

    /** Ends the stream behind all waiting messages. */
    void end(Status status) {
        synchronized (this) {
            if (end == null) {
                end = status;
            }
        }
        flush();
    }

    private void flush() {
        List<Runnable> taken = new ArrayList<>();
        synchronized (this) {
            while (!waiting.isEmpty() && (isOver() || call.isReady())) {
                Waiting next = waiting.remove();
                if (!isOver()) {
                    call.onNext(next.message());
                }
                taken.add(next.taken());
            }
            if (end != null && waiting.isEmpty() && !isOver()) {
                closed = true;
                close(end);
            }
        }
        taken.forEach(Runnable::run);
    }

    /** Whether the stream has ended or was cancelled. */
    synchronized boolean isOver() {
        return closed || call.isCancelled();
    }

    private void close(Status status) {
        if (status.isOk()) {
            call.onCompleted();
        } else {
            call.onError(status.asRuntimeException());
        }
    }
}
