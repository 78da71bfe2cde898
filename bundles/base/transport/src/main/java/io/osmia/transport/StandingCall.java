package io.osmia.transport;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a stream from the leader to this node open on one connection. Whenever the call ends, it is repeated after a
 * pause, until this object is closed.
 */
public final class StandingCall implements AutoCloseable {

    /** How long to wait before the next call. */
    @FunctionalInterface
    public interface Pauses {

        /**
         * @param silent the number of calls in a row that received no message; 0 if the last call received one
         * @param end the status of the last call
         */
        Duration after(int silent, Status end);

        /**
         * Doubles the pause after each call without a message, because a SwarmKit manager never implements the method.
         */
        static Pauses doubling(Duration first, Duration longest) {
            return (silent, _) -> Backoff.doubling(first, silent, longest);
        }
    }

    /** One attempt. Its methods are called one at a time, on the connection's threads. */
    public abstract static class Call<Q, A> implements ClientResponseObserver<Q, A> {

        private final CompletableFuture<Status> end = new CompletableFuture<>();
        private volatile @Nullable ClientCallStreamObserver<Q> requests;
        private volatile boolean heard;

        /** Receives a message from the leader. */
        protected abstract void take(A message);

        /** The call has ended: the leader has closed it, or this node has cancelled it. */
        protected abstract void ended(Status why);

        /** The stream of requests to the leader; null until the call begins. */
        protected final @Nullable ClientCallStreamObserver<Q> requests() {
            return requests;
        }

        @Override
        public final void beforeStart(ClientCallStreamObserver<Q> call) {
            requests = call;
        }

        @Override
        public final void onNext(A message) {
            heard = true;
            take(message);
        }

        @Override
        public final void onError(Throwable cause) {
            end(Status.fromThrowable(cause));
        }

        @Override
        public final void onCompleted() {
            end(Status.OK);
        }

        private void end(Status why) {
            ended(why);
            end.complete(why);
        }

        private Status await() throws InterruptedException {
            try {
                return end.get();
            } catch (ExecutionException impossible) {
                throw new IllegalStateException("the end of a call is a status", impossible);
            } finally {
                ClientCallStreamObserver<Q> call = requests;
                if (call != null) {
                    call.cancel("no longer needed", null);
                }
            }
        }
    }

    private final Supplier<? extends Call<?, ?>> calls;
    private final Pauses pauses;
    private final Thread thread;
    private volatile boolean closed;

    private StandingCall(String name, Pauses pauses, Supplier<? extends Call<?, ?>> calls) {
        this.calls = calls;
        this.pauses = pauses;
        this.thread = Thread.ofVirtual().name(name).unstarted(this::run);
    }

    /**
     * @param name of the thread
     * @param calls makes a call and returns it
     */
    public static StandingCall begin(String name, Pauses pauses, Supplier<? extends Call<?, ?>> calls) {
        StandingCall standing = new StandingCall(name, pauses, calls);
        standing.thread.start();
        return standing;
    }

    private void run() {
        int silent = 0;
        try {
            while (!closed) {
                Call<?, ?> call = calls.get();
                Status end = call.await();
                silent = call.heard ? 0 : silent + 1;
                Thread.sleep(pauses.after(silent, end));
            }
        } catch (InterruptedException e) {
            // close() has interrupted the thread.
        }
    }

    /** Cancels the call, without waiting for its end. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
