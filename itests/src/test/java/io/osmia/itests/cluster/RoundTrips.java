package io.osmia.itests.cluster;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;

/** Counts the round trips of a client as a logical clock does: a request belongs to the round after that of the latest answer. */
final class RoundTrips implements ClientInterceptor {

    private final List<String> requests = new ArrayList<>();
    private int answered;

    synchronized int count() {
        return answered;
    }

    @Override
    public synchronized String toString() {
        return requests.stream().distinct().toList().toString();
    }

    private synchronized int send(MethodDescriptor<?, ?> method) {
        requests.add((answered + 1) + " " + method.getBareMethodName());
        return answered + 1;
    }

    private synchronized void receive(int round) {
        answered = Math.max(answered, round);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            private volatile int round;

            @Override
            public void sendMessage(Q message) {
                round = send(method);
                super.sendMessage(message);
            }

            @Override
            public void halfClose() {
                round = send(method);
                super.halfClose();
            }

            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(new SimpleForwardingClientCallListener<>(listener) {
                    @Override
                    public void onMessage(A message) {
                        receive(round);
                        super.onMessage(message);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        receive(round);
                        super.onClose(status, trailers);
                    }
                }, headers);
            }
        };
    }
}
