package io.osmia.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/** Refuses the calls of a closed client. A closed channel answers UNAVAILABLE, after which a call would be repeated. */
final class ClosedCheck implements ClientInterceptor {

    private volatile boolean closed;

    void close() {
        closed = true;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        if (closed) {
            throw Status.FAILED_PRECONDITION.withDescription("the client is closed").asRuntimeException();
        }
        return next.newCall(method, options);
    }
}
