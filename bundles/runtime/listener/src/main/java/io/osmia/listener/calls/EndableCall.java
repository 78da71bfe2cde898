package io.osmia.listener.calls;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * A call that an interceptor can end at any time, from any thread. The client gets the status; for the handler it looks as if
 * the client had cancelled the call.
 *
 * <p>gRPC's calls are not thread-safe, so all that is sent holds this object's lock.
 */
public abstract class EndableCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private final Context.CancellableContext context;

    /** Held during each callback, because the handler expects one at a time. */
    private final ReentrantLock callbacks = new ReentrantLock();

    // guarded by callbacks
    private ServerCall.Listener<Q> handler = new ServerCall.Listener<>() {};
    private boolean handlerDone;

    private boolean closed; // guarded by this
    private volatile boolean ended;

    /** @param context the handler's current context */
    protected EndableCall(ServerCall<Q, A> call, Context context) {
        super(call);
        this.context = context.withCancellation();
    }

    /** Called before the handler gets a part of the request; may end the call. */
    protected void receiving() {}

    /** Called when the handler has returned from a message. */
    protected void received() {}

    /** Called when the connection has written the messages that were sent. */
    protected void drained() {}

    /** Called when the call has completed or was cancelled, and its buffers are free; may be called twice. */
    protected abstract void finished();

    public final ServerCall.Listener<Q> start(ServerCallHandler<Q, A> next, Metadata headers) {
        callbacks.lock();
        try {
            handler = Contexts.interceptCall(context, this, headers, next);
            return new Callbacks();
        } catch (RuntimeException e) {
            finished();
            throw e;
        } finally {
            callbacks.unlock();
        }
    }

    /** Ends the call, unless the handler has done so. Does not wait for the handler. */
    public final synchronized void end(Status status) {
        if (closed) {
            return;
        }
        ended = true;
        close(status, new Metadata());
        // This thread may be the handler's own, and hold its locks.
        Thread.ofVirtual().name("osmia-grpc-end").start(() -> {
            context.cancel(null);
            deliverLast(ServerCall.Listener::onCancel);
        });
    }

    /** gRPC holds a single answer back until the call is closed, and reports it as sent only at the end. */
    protected final boolean hasSentAll() {
        return !getMethodDescriptor().getType().serverSendsOneMessage() && isReady();
    }

    /** Whether this thread runs a callback of this call, so that waiting delays no other call. */
    protected final boolean isOnOwnThread() {
        return callbacks.isHeldByCurrentThread();
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
        if (!ended) {
            super.sendHeaders(headers);
        }
    }

    @Override
    public void sendMessage(A message) {
        synchronized (this) {
            if (!ended) {
                super.sendMessage(message);
            }
        }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
        if (!closed) {
            closed = true;
            super.close(status, trailers);
        }
    }

    @Override
    public boolean isCancelled() {
        return ended || super.isCancelled();
    }

    private void deliver(Consumer<ServerCall.Listener<Q>> callback) {
        callbacks.lock();
        try {
            if (!ended) {
                callback.accept(handler);
            }
        } finally {
            callbacks.unlock();
        }
    }

    private void deliverLast(Consumer<ServerCall.Listener<Q>> callback) {
        callbacks.lock();
        try {
            if (!handlerDone) {
                handlerDone = true;
                callback.accept(handler);
            }
        } finally {
            callbacks.unlock();
        }
    }

    private final class Callbacks extends ServerCall.Listener<Q> {

        @Override
        public void onMessage(Q message) {
            receiving();
            deliver(listener -> listener.onMessage(message));
            received();
        }

        @Override
        public void onHalfClose() {
            receiving();
            deliver(ServerCall.Listener::onHalfClose);
        }

        @Override
        public void onReady() {
            drained();
            deliver(ServerCall.Listener::onReady);
        }

        @Override
        public void onCancel() {
            finished();
            deliverLast(ServerCall.Listener::onCancel);
        }

        @Override
        public void onComplete() {
            finished();
            deliverLast(ended ? ServerCall.Listener::onCancel : ServerCall.Listener::onComplete);
        }
    }
}
