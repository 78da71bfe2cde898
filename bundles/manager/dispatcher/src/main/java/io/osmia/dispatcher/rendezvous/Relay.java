package io.osmia.dispatcher.rendezvous;

import io.grpc.stub.CallStreamObserver;

/**
 * Forwards messages from one call to another, and requests the next one only when the receiver is ready. For one thread
 * at a time.
 */
final class Relay<T> {

    private final CallStreamObserver<?> from;
    private final CallStreamObserver<T> to;
    private boolean owed;

    Relay(CallStreamObserver<?> from, CallStreamObserver<T> to) {
        this.from = from;
        this.to = to;
    }

    void pass(T message) {
        to.onNext(message);
        owed = true;
        ready();
    }

    /** Requests the next message if the receiver has become ready. */
    void ready() {
        if (owed && to.isReady()) {
            owed = false;
            from.request(1);
        }
    }
}
