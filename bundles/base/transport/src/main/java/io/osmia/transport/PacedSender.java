package io.osmia.transport;

import io.grpc.stub.CallStreamObserver;
import java.io.IOException;
import java.io.InterruptedIOException;

/** Sends the messages of a gRPC stream with flow control: sending blocks until the peer is ready. Thread-safe. */
public final class PacedSender<T> {

    private static final long LOOK_AGAIN_MILLIS = 1_000;

    private final CallStreamObserver<T> observer;
    private boolean ended; // guarded by this

    /** Create it while the call starts, because gRPC accepts a ready handler only then. */
    public PacedSender(CallStreamObserver<T> observer) {
        this.observer = observer;
        observer.setOnReadyHandler(this::wake);
    }

    private synchronized void wake() {
        notifyAll();
    }

    /** @throws IOException when the call has ended */
    public synchronized void send(T message) throws IOException {
        try {
            while (!ended && !observer.isReady()) {
                wait(LOOK_AGAIN_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        if (ended) {
            throw new IOException("the peer has ended the call");
        }
        observer.onNext(message);
    }

    /** Ends the stream normally. */
    public synchronized void complete() {
        if (!ended) {
            ended = true;
            observer.onCompleted();
        }
    }

    /** Marks the call as ended by the peer; blocked senders get an IOException. */
    public synchronized void gone() {
        ended = true;
        notifyAll();
    }
}
