package io.osmia.listener.server;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.osmia.listener.calls.RawBytes;
import io.osmia.listener.services.LinearizableReads;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the threads for the callbacks of calls that arrive over a connection. gRPC would start a thread for each of the three
 * steps of a unary call: headers, request and completion. Only the request can block, so the other two stay on the event loop.
 * This must be the outermost interceptor of a server with a direct executor.
 */
final class CallThreads implements ServerCallExecutorSupplier, ServerInterceptor {

    private static final Logger LOG = LoggerFactory.getLogger(CallThreads.class);

    private static final ThreadFactory THREADS = Thread.ofVirtual().name("osmia-grpc-call").factory();
    private static final Executor NEW_THREAD = callback -> THREADS.newThread(callback).start();
    private static final Executor SAME_THREAD = Runnable::run;

    @Override
    public <Q, A> @Nullable Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
        return startsOnEventLoop(call, headers) ? null : NEW_THREAD;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        ServerCall.Listener<Q> handler = next.startCall(call, headers);
        return startsOnEventLoop(call, headers) && !isForOwnDispatcher(call.getMethodDescriptor())
                ? new Unary<>(call, handler)
                : handler;
    }

    /** Forwarded streams and linearizable reads wait for the leader as soon as their headers arrive. */
    private static boolean startsOnEventLoop(ServerCall<?, ?> call, Metadata headers) {
        return call.getMethodDescriptor().getType() == MethodDescriptor.MethodType.UNARY
                && !LinearizableReads.isRequested(headers);
    }

    /** The dispatcher only queues heartbeats and reports for its loop. A follower, which forwards bytes, waits for the leader. */
    private static boolean isForOwnDispatcher(MethodDescriptor<?, ?> method) {
        return DispatcherGrpc.SERVICE_NAME.equals(method.getServiceName())
                && method.getResponseMarshaller() != RawBytes.AS_THEY_ARE;
    }

    /** Passes the callbacks on in order. gRPC calls it on the connection's event loop. */
    private static final class Unary<Q> extends ServerCall.Listener<Q> {

        private final ServerCall<Q, ?> call;
        private final ServerCall.Listener<Q> handler;
        private final Context context = Context.current();
        private CompletableFuture<?> delivered = CompletableFuture.completedFuture(null);
        private @Nullable Q request;

        Unary(ServerCall<Q, ?> call, ServerCall.Listener<Q> handler) {
            this.call = call;
            this.handler = handler;
        }

        /** The request waits for the end of the stream, so that one thread delivers both. A second one is the client's error. */
        @Override
        public void onMessage(Q message) {
            if (request == null) {
                request = message;
            } else {
                deliverAfterRequest(() -> handler.onMessage(message));
            }
        }

        @Override
        public void onHalfClose() {
            deliverAfterRequest(handler::onHalfClose);
        }

        @Override
        public void onCancel() {
            deliverAfterRequest(handler::onCancel);
        }

        @Override
        public void onReady() {
            deliver(handler::onReady, SAME_THREAD);
        }

        @Override
        public void onComplete() {
            deliver(handler::onComplete, SAME_THREAD);
        }

        private void deliverAfterRequest(Runnable callback) {
            Q waiting = request;
            request = null;
            deliver(() -> {
                if (waiting != null) {
                    handler.onMessage(waiting);
                }
                callback.run();
            }, NEW_THREAD);
        }

        private void deliver(Runnable callback, Executor thread) {
            delivered = delivered.thenRunAsync(context.wrap(callback), thread).handle((done, failure) -> {
                if (failure != null) {
                    fail(failure.getCause());
                }
                return done;
            });
        }

        /** The answer that gRPC gives for an Error in a handler; {@link AnswerFilter} has handled exceptions. */
        private void fail(@Nullable Throwable cause) {
            LOG.error("{} failed", call.getMethodDescriptor().getFullMethodName(), cause);
            try {
                call.close(Status.UNKNOWN.withDescription("Application error processing RPC"), new Metadata());
            } catch (IllegalStateException closed) {
                // The handler has answered before it failed.
            }
        }
    }
}
