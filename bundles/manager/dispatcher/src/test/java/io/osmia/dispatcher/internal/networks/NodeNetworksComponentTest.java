package io.osmia.dispatcher.internal.networks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.osmia.roles.Membership;
import io.osmia.roles.Registration;
import io.osmia.store.machine.LocalStore;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.FollowNetworksRequest;
import io.osmia.wire.osmia.NetworkNews;
import io.osmia.wire.osmia.NodeNetworksGrpc;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeNetworksComponentTest {

    private static final String NAME = "node-networks";

    /** Lets each call come from the same node. */
    private static final class FromNode implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            Caller caller = new Caller("n", "swarm-worker", "cluster", "127.0.0.1:5", false);
            return Contexts.interceptCall(Context.current().withValue(Caller.KEY, caller), call, headers, next);
        }
    }

    private static final class Nobody implements Membership {
        @Override
        public List<Member> members() {
            return List.of();
        }

        @Override
        public Registration onChange(Runnable listener) {
            return () -> {};
        }
    }

    @Test
    void everyCallIsAnsweredWhenTheManagerLeadsNoMore() throws Exception {
        LocalStore store = new LocalStore(Instant::now);
        NodeNetworksComponent component = new NodeNetworksComponent(() -> 1, store, Instant::now, new Nobody());
        Server server = InProcessServerBuilder.forName(NAME)
                .addService(ServerInterceptors.intercept(component.bindService(), new FromNode()))
                .build()
                .start();
        ManagedChannel channel = InProcessChannelBuilder.forName(NAME).build();
        try {
            Iterator<NetworkNews> early = follow(channel);
            assertThat(early.next().getComplete()).isTrue();
            component.stop();
            assertThat(end(early)).isEqualTo(NetworkFeed.STOPPED.getDescription());
            assertThat(end(follow(channel))).isEqualTo(NetworkFeed.STOPPED.getDescription());
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
            store.close();
        }
    }

    private static Iterator<NetworkNews> follow(ManagedChannel channel) {
        return NodeNetworksGrpc.newBlockingStub(channel)
                .withDeadlineAfter(10, TimeUnit.SECONDS)
                .follow(FollowNetworksRequest.getDefaultInstance());
    }

    private static String end(Iterator<NetworkNews> call) {
        return Status.fromThrowable(catchThrowable(call::hasNext)).getDescription();
    }
}
