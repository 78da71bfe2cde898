package io.osmia.agent.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.osmia.FollowNetworksRequest;
import io.osmia.wire.osmia.NetworkNews;
import io.osmia.wire.osmia.NodeNetworksGrpc;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import io.osmia.wire.swarmkit.HeartbeatRequest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class NetworkSupportProbeTest {

    private static final BindableService NETWORKS = new NodeNetworksGrpc.NodeNetworksImplBase() {
        @Override
        public void follow(FollowNetworksRequest request, StreamObserver<NetworkNews> observer) {
            observer.onNext(NetworkNews.getDefaultInstance());
            observer.onCompleted();
        }
    };

    private final List<Boolean> told = new CopyOnWriteArrayList<>();

    private interface Calls {
        void make(Channel manager);
    }

    private void with(Calls calls, BindableService... services) throws Exception {
        String name = "network-calls-test-" + System.nanoTime();
        Server server = InProcessServerBuilder.forName(name)
                .directExecutor()
                .addServices(List.of(services).stream().map(BindableService::bindService).toList())
                .build()
                .start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).directExecutor().build();
        try {
            calls.make(ClientInterceptors.intercept(channel, new NetworkSupportProbe(told::add)));
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    private static void follow(Channel manager) {
        NodeNetworksGrpc.newBlockingStub(manager)
                .follow(FollowNetworksRequest.getDefaultInstance())
                .forEachRemaining(news -> {});
    }

    @Test
    void aManagerOfOsmiaTellsOfNetworks() throws Exception {
        with(NetworkSupportProbeTest::follow, NETWORKS);
        assertThat(told).containsExactly(true);
    }

    @Test
    void oneOfSwarmKitDoesNotKnowTheCall() throws Exception {
        with(manager -> assertThatThrownBy(() -> follow(manager)).hasMessageContaining("UNIMPLEMENTED"));
        assertThat(told).containsExactly(false);
    }

    @Test
    void otherCallsSayNothing() throws Exception {
        with(manager -> assertThatThrownBy(() -> DispatcherGrpc.newBlockingStub(manager)
                .heartbeat(HeartbeatRequest.getDefaultInstance())).hasMessageContaining("UNIMPLEMENTED"));
        assertThat(told).isEmpty();
    }
}
