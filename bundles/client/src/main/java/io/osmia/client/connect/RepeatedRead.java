package io.osmia.client.connect;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.osmia.transport.liveness.DeadConnection;
import io.osmia.wire.MethodEffects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A unary call that is made once more if it changes nothing, and its connection was dead before any answer. */
final class RepeatedRead<Q, A> extends ForwardingClientCall<Q, A> {

    private final MethodDescriptor<Q, A> method;
    private final Supplier<ClientCall<Q, A>> attempts;
    private volatile ClientCall<Q, A> attempt;
    private volatile @Nullable Q request;
    private boolean cancelled; // guarded by this

    RepeatedRead(MethodDescriptor<Q, A> method, Supplier<ClientCall<Q, A>> attempts) {
        this.method = method;
        this.attempts = attempts;
        this.attempt = attempts.get();
    }

    @Override
    protected ClientCall<Q, A> delegate() {
        return attempt;
    }

    @Override
    public void start(Listener<A> listener, Metadata headers) {
        Metadata copy = new Metadata();
        copy.merge(headers);
        super.start(new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onHeaders(Metadata answer) {
                request = null;
                super.onHeaders(answer);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                if (DeadConnection.caused(status) && MethodEffects.changesNothing(method)
                        && request instanceof Q unanswered) {
                    repeat(listener, copy, unanswered);
                } else {
                    super.onClose(status, trailers);
                }
            }
        }, headers);
    }

    private synchronized void repeat(Listener<A> listener, Metadata headers, Q unanswered) {
        attempt = attempts.get();
        attempt.start(listener, headers);
        attempt.request(2); // the message and the end of the stream
        attempt.sendMessage(unanswered);
        attempt.halfClose();
        if (cancelled) {
            attempt.cancel("the caller has cancelled the call", null);
        }
    }

    @Override
    public void sendMessage(Q message) {
        request = message;
        super.sendMessage(message);
    }

    @Override
    public synchronized void cancel(@Nullable String message, @Nullable Throwable cause) {
        cancelled = true;
        super.cancel(message, cause);
    }
}
