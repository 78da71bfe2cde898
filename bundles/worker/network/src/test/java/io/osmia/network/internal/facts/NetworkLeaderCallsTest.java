package io.osmia.network.internal.facts;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.osmia.FollowNetworksRequest;
import io.osmia.wire.osmia.NetworkNews;
import io.osmia.wire.osmia.NodeNetworksGrpc;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class NetworkLeaderCallsTest {

    @Test
    void onlyContinuedMessagesAreCollected() throws Exception {
        NetworkNews marked = Facts.news(Facts.BACK).toBuilder().setContinued(true).build();
        NetworkNews full = NetworkNews.newBuilder().addAllFacts(Collections.nCopies(1_000, Facts.BACK)).build();
        NetworkNews last = Facts.news(Facts.INGRESS);
        Server server =
                InProcessServerBuilder.forName("leader").addService(new NodeNetworksGrpc.NodeNetworksImplBase() {
                    @Override
                    public void follow(FollowNetworksRequest request, StreamObserver<NetworkNews> observer) {
                        List.of(marked, last, full, last).forEach(observer::onNext);
                    }
                }).build().start();
        ManagedChannel channel = InProcessChannelBuilder.forName("leader").build();
        BlockingQueue<Integer> sizes = new LinkedBlockingQueue<>();
        try (NetworkLeaderCalls calls =
                new NetworkLeaderCalls(channel, (messages, confirm) -> sizes.add(messages.size()))) {
            assertThat(List.of(sizes.take(), sizes.take(), sizes.take())).containsExactly(2, 1, 1);
            assertThat(calls.awaitWithdrawal("t", Duration.ofMinutes(1))).contains(Duration.ofSeconds(1));
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
