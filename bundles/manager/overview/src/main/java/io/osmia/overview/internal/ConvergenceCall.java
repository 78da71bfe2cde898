package io.osmia.overview.internal;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.osmia.wire.osmia.ServiceConvergence;
import org.jspecify.annotations.Nullable;

/** One open stream. A client that reads slowly skips states and gets the newest one, so nothing queues up for it. */
final class ConvergenceCall {

    private final String serviceId;
    private final ServerCallStreamObserver<ServiceConvergence> client;

    // all below: guarded by this
    private @Nullable ServiceConvergence newest;
    private boolean unsent;
    private boolean ended;

    /** Has to be created in the gRPC handler, before the handler returns. */
    ConvergenceCall(String serviceId, ServerCallStreamObserver<ServiceConvergence> client) {
        this.serviceId = serviceId;
        this.client = client;
        client.setOnReadyHandler(this::flush);
        client.setOnCancelHandler(this::cancelled);
    }

    String serviceId() {
        return serviceId;
    }

    synchronized void offer(ServiceConvergence state) {
        unsent |= !state.equals(newest);
        newest = state;
        flush();
    }

    private synchronized void flush() {
        if (unsent && !ended && client.isReady()) {
            unsent = false;
            client.onNext(newest);
        }
    }

    synchronized void fail(Status status) {
        if (!ended) {
            ended = true;
            client.onError(status.asRuntimeException());
        }
    }

    private synchronized void cancelled() {
        ended = true;
    }

    synchronized boolean hasEnded() {
        return ended;
    }
}
