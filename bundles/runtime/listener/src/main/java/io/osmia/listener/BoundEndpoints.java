package io.osmia.listener;

import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.osmia.listener.access.Authorization;
import io.osmia.listener.access.Callers;
import io.osmia.listener.access.InProcessCallers;
import io.osmia.listener.forwarding.LeaderFinder;
import io.osmia.listener.services.ListenerKind;
import io.osmia.roles.ApiUser;
import io.osmia.roles.AuditTrail;
import io.osmia.transport.Endpoints;
import io.osmia.transport.NodeArrival;
import io.osmia.transport.memory.MemoryShare;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The addresses of the listeners.
 *
 * @param inProcess prefix of the names of the two in-process listeners
 * @param calls runs the callbacks of clients in this process
 */
record BoundEndpoints(
        String remoteAddress, String selfAddress, String inProcess, Callers callers, Authorization authorization,
        Executor calls, AuditTrail audit, NodeArrivals arrivals, LeaderFinder leaders)
        implements Endpoints {

    @Override
    public void onArrival(Consumer<NodeArrival> listener) {
        arrivals.listen(listener);
    }

    @Override
    public void reconnect() {
        leaders.reconnect();
    }

    /** The name of the in-process listener that offers the services of the control socket, or those of the TCP port. */
    String inProcess(ListenerKind reach) {
        return inProcess + "-" + reach;
    }

    @Override
    public MemoryShare shareOf(ApiUser user) {
        return authorization.rank(callers.of(user)).share();
    }

    @Override
    public ManagedChannel openAs(ApiUser user) {
        ListenerKind reach = user instanceof ApiUser.Administrator ? ListenerKind.LOCAL : ListenerKind.REMOTE;
        return InProcessChannelBuilder.forName(inProcess(reach))
                .intercept(InProcessCallers.attaching(callers.of(user)))
                .executor(calls)
                .build();
    }
}
