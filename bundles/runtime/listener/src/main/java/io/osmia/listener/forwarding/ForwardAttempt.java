package io.osmia.listener.forwarding;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One attempt to make a unary call at another manager. */
final class ForwardAttempt extends ClientCall.Listener<byte[]> {

    /**
     * The result.
     *
     * @param left whether a part of the request may have reached the other manager
     * @param answered whether the status comes from the other manager, and not from the connection
     */
    record Outcome(
            @Nullable Metadata headers,
            byte @Nullable [] message,
            Status status,
            Metadata trailers,
            boolean left,
            boolean answered) {

        /** Whether the connection failed before the call was made (rule 8.8.6). */
        boolean connectionFailed() {
            return !answered && headers == null && status.getCode() == Status.Code.UNAVAILABLE;
        }

        /** Whether it is certain that the call had no effect. */
        boolean wasNotMade() {
            return (connectionFailed() && !left) || refusedAsRedirect();
        }

        private boolean refusedAsRedirect() {
            return status.getCode() == Status.Code.RESOURCE_EXHAUSTED
                    && RefusalReason.of(status, trailers).code() == RefusalCode.SECOND_REDIRECT;
        }
    }

    /** Observes whether headers were written to a connection, and whether a status was received. */
    private static final class Trace extends ClientStreamTracer.Factory {

        private volatile boolean left;
        private volatile boolean answered;

        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void outboundHeaders() {
                    left = true;
                }

                @Override
                public void inboundTrailers(Metadata trailers) {
                    answered = true;
                }
            };
        }
    }

    private final Trace trace = new Trace();
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private @Nullable Metadata headers; // gRPC calls a listener from one thread at a time
    private byte @Nullable [] message;

    private ForwardAttempt() {}

    /**
     * Makes the call. It inherits deadline and cancellation from the current context.
     *
     * @return completed once, never exceptionally
     */
    static CompletableFuture<Outcome> make(
            LeaderFinder.There target, MethodDescriptor<byte[], byte[]> method, Metadata headers, byte[] request) {
        ForwardAttempt attempt = new ForwardAttempt();
        ClientCall<byte[], byte[]> call =
                target.call(method, CallOptions.DEFAULT.withStreamTracerFactory(attempt.trace));
        call.start(attempt, headers);
        call.request(2); // the message and the end of the stream
        call.sendMessage(request);
        call.halfClose();
        return attempt.outcome;
    }

    @Override
    public void onHeaders(Metadata received) {
        headers = received;
    }

    @Override
    public void onMessage(byte[] received) {
        message = received;
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        outcome.complete(new Outcome(headers, message, status, trailers, trace.left, trace.answered));
    }
}
