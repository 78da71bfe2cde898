package io.osmia.embed.internal;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** A call that ends with a status as soon as it starts. */
public final class RefusedCall<Q, A> extends ClientCall<Q, A> {

    private final Status status;

    public RefusedCall(Status status) {
        this.status = status;
    }

    @Override
    public void start(Listener<A> listener, Metadata headers) {
        listener.onClose(status, new Metadata());
    }

    @Override
    public void request(int messages) {}

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {}

    @Override
    public void halfClose() {}

    @Override
    public void sendMessage(Q message) {}
}
