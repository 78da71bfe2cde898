package io.osmia.listener;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.osmia.transport.Caller;
import io.osmia.transport.NodeArrival;
import io.osmia.wire.osmia.ManagerStateGrpc;
import io.osmia.wire.osmia.ManagersGrpc;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Observes at which address other nodes reach this manager. Runs after the authorization. Thread-safe. */
final class NodeArrivals implements ServerInterceptor {

    /** A new node makes one of these calls before it learns the managers' addresses. All of them need a certificate. */
    private static final Set<String> FIRST_CALLS = Set.of(DispatcherGrpc.SERVICE_NAME + "/Session",
            ManagerStateGrpc.SERVICE_NAME + "/GetManagerStatus", ManagersGrpc.SERVICE_NAME + "/Join");

    private final String ownNode;
    private volatile Consumer<NodeArrival> listener = _ -> {};
    private volatile @Nullable NodeArrival latest;

    NodeArrivals(String ownNode) {
        this.ownNode = ownNode;
    }

    void listen(Consumer<NodeArrival> next) {
        listener = next;
        if (latest instanceof NodeArrival missed) {
            next.accept(missed);
        }
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        if (FIRST_CALLS.contains(call.getMethodDescriptor().getFullMethodName()) && isOtherNode(Caller.current())
                && call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress source
                && call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR) instanceof InetSocketAddress local) {
            NodeArrival arrival = new NodeArrival(host(source), host(local), dialed(headers, local));
            latest = arrival;
            listener.accept(arrival);
        }
        return next.startCall(call, headers);
    }

    private boolean isOtherNode(Caller caller) {
        return !caller.isClient() && !caller.forwarded() && !caller.nodeId().equals(ownNode);
    }

    private static String dialed(Metadata headers, InetSocketAddress local) {
        String told = headers.get(NodeArrival.DIALED);
        return told != null && told.matches("[0-9.]+:" + local.getPort()) ? told.substring(0, told.indexOf(':'))
                : host(local);
    }

    private static String host(InetSocketAddress address) {
        return address.getAddress().getHostAddress();
    }
}
