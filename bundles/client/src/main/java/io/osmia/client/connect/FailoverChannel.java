package io.osmia.client.connect;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.osmia.transport.liveness.DeadConnection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends calls to one of several managers, and changes to the next when a call finds that one unavailable. gRPC's own balancing
 * would stay with a manager that is connected but cut off from the others. The failed call is not repeated here, except for a {@link RepeatedRead}.
 */
final class FailoverChannel extends Channel {

    private final List<ManagedChannel> managers;
    private final AtomicInteger current;

    FailoverChannel(List<ManagedChannel> managers, int first) {
        this.managers = List.copyOf(managers);
        this.current = new AtomicInteger(first);
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        return method.getType() == MethodDescriptor.MethodType.UNARY
                ? new RepeatedRead<>(method, () -> attempt(method, options))
                : attempt(method, options);
    }

    private <Q, A> ClientCall<Q, A> attempt(MethodDescriptor<Q, A> method, CallOptions options) {
        int used = current.get();
        return new SimpleForwardingClientCall<>(managers.get(used).newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(new SimpleForwardingClientCallListener<>(listener) {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if ((status.getCode() == Status.Code.UNAVAILABLE && !DeadConnection.caused(status))
                                || status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
                            leave(used);
                        }
                        super.onClose(status, trailers);
                    }
                }, headers);
            }
        };
    }

    private void leave(int failed) {
        int next = (failed + 1) % managers.size();
        if (current.compareAndSet(failed, next)) {
            // After a long outage gRPC would wait up to two minutes before it connects again.
            managers.get(next).resetConnectBackoff();
        }
    }

    @Override
    public String authority() {
        return managers.getFirst().authority();
    }
}
