package io.osmia.listener.calls;

import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.osmia.wire.RefusalReason;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

/**
 * Applied to every response: adds the empty sub-messages that clients expect (rule 1.1.8), and turns any exception of a
 * handler into one status and at most one log line.
 */
public final class AnswerFilter implements ServerInterceptor {

    private final UnaryOperator<Message> fill;

    public AnswerFilter(UnaryOperator<Message> fill) {
        this.fill = fill;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Answering<Q, A> answering = new Answering<>(call, fill);
        try {
            return new Guarded<>(next.startCall(answering, headers), answering);
        } catch (RuntimeException e) {
            answering.fail(e);
            return new ServerCall.Listener<>() {};
        }
    }

    /** The call that the handler sees. */
    private static final class Answering<Q, A> extends SimpleForwardingServerCall<Q, A> {

        private final UnaryOperator<Message> fill;
        private final AtomicBoolean closed = new AtomicBoolean();

        Answering(ServerCall<Q, A> call, UnaryOperator<Message> fill) {
            super(call);
            this.fill = fill;
        }

        @Override
        @SuppressWarnings("unchecked") // fill returns the type that it gets
        public void sendMessage(A message) {
            super.sendMessage(message instanceof Message plain ? (A) fill.apply(plain) : message);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (closed.compareAndSet(false, true)) {
                Status sent = ErrorStatuses.shortened(ErrorStatuses.status(status, getMethodDescriptor()));
                RefusalReason.of(sent).addTo(trailers);
                super.close(sent, trailers);
            }
        }

        /** Ends the call with an error for the handler's exception, unless the call has ended already. */
        void fail(RuntimeException thrown) {
            if (!isCancelled()) {
                Metadata trailers = Status.trailersFromThrowable(thrown);
                close(ErrorStatuses.status(thrown, getMethodDescriptor()),
                        trailers == null ? new Metadata() : trailers);
            }
        }
    }

    /** Catches the exceptions of every callback. */
    private static final class Guarded<Q> extends SimpleForwardingServerCallListener<Q> {

        private final Answering<Q, ?> call;

        Guarded(ServerCall.Listener<Q> listener, Answering<Q, ?> call) {
            super(listener);
            this.call = call;
        }

        @Override
        public void onMessage(Q message) {
            guard(() -> super.onMessage(message));
        }

        @Override
        public void onHalfClose() {
            guard(super::onHalfClose);
        }

        @Override
        public void onCancel() {
            guard(super::onCancel);
        }

        @Override
        public void onComplete() {
            guard(super::onComplete);
        }

        @Override
        public void onReady() {
            guard(super::onReady);
        }

        private void guard(Runnable callback) {
            try {
                callback.run();
            } catch (RuntimeException e) {
                call.fail(e);
            }
        }
    }
}
