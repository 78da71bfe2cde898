package io.osmia.agent.internal.session;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.osmia.wire.osmia.NodeNetworksGrpc;
import java.util.function.Consumer;

/**
 * Observes the call that follows this node's networks, to learn whether the managers support it. Osmia's always do;
 * SwarmKit's answer UNIMPLEMENTED.
 */
final class NetworkSupportProbe implements ClientInterceptor {

    private final Consumer<Boolean> told;

    /** @param told receives true when a manager sends network facts, and false when it does not know the call */
    NetworkSupportProbe(Consumer<Boolean> told) {
        this.told = told;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        ClientCall<Q, A> call = next.newCall(method, options);
        return method.getFullMethodName().equals(NodeNetworksGrpc.getFollowMethod().getFullMethodName())
                ? new Following<>(call)
                : call;
    }

    private final class Following<Q, A> extends SimpleForwardingClientCall<Q, A> {

        Following(ClientCall<Q, A> call) {
            super(call);
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            super.start(new SimpleForwardingClientCallListener<>(listener) {
                @Override
                public void onMessage(A news) {
                    told.accept(true);
                    super.onMessage(news);
                }

                @Override
                public void onClose(Status end, Metadata trailers) {
                    if (end.getCode() == Status.Code.UNIMPLEMENTED) {
                        told.accept(false);
                    }
                    super.onClose(end, trailers);
                }
            }, headers);
        }
    }
}
