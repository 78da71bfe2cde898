package io.osmia.listener;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The client's side of a call. It reads no message until the test requests one. */
final class ReceivedCall<Q, A> extends ClientCall.Listener<A> {

    final BlockingQueue<A> messages = new LinkedBlockingQueue<>();
    final CompletableFuture<Status> end = new CompletableFuture<>();
    private final ClientCall<Q, A> call;

    /** Starts the call, and sends only its headers. */
    ReceivedCall(Channel channel, MethodDescriptor<Q, A> method) {
        call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(this, new Metadata());
    }

    ReceivedCall<Q, A> send(Q request) {
        call.sendMessage(request);
        call.halfClose();
        return this;
    }

    ReceivedCall<Q, A> read() {
        call.request(Integer.MAX_VALUE);
        return this;
    }

    void cancel() {
        call.cancel("the test ends it", null);
    }

    Status status() throws Exception {
        return end.get(60, TimeUnit.SECONDS);
    }

    @Override
    public void onMessage(A message) {
        messages.add(message);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        end.complete(status);
    }
}
