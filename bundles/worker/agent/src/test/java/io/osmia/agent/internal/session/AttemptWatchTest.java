package io.osmia.agent.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.osmia.agent.internal.session.SpareConnections.Spare;
import io.osmia.roles.Remotes.Remote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule 6.11.16. The calls take an in-process channel, so a test decides apart from them whether the port answers. */
class AttemptWatchTest {

    private final CountDownLatch answered = new CountDownLatch(1);
    private volatile boolean silent;
    private ServerSocket port;
    private Server server;
    private ManagedChannel channel;
    private Spare connection;

    @BeforeEach
    void connect() throws IOException {
        port = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        Remote manager = new Remote("m1", "127.0.0.1:" + port.getLocalPort());
        server = InProcessServerBuilder.forName(manager.address()).executor(call -> {
            if (!silent) {
                call.run();
                answered.countDown();
            }
        }).build().start();
        channel = InProcessChannelBuilder.forName(manager.address()).directExecutor().build();
        connection = new Spare(manager, channel);
        channel.getState(true);
        Awaitility.await().until(connection::isConnected);
    }

    @AfterEach
    void end() throws IOException {
        channel.shutdownNow();
        server.shutdownNow();
        port.close();
    }

    @Test
    void aConnectionThatFallsSilentDuringTheWaitIsClosed() throws Exception {
        port.close(); // a refusal shows that the machine can be reached
        try (var _ = new AttemptWatch(connection)) {
            assertThat(answered.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(channel.awaitTermination(2, TimeUnit.SECONDS)).isFalse();

            silent = true;

            Awaitility.await().atMost(Duration.ofSeconds(30)).until(channel::isShutdown);
        }
    }

    @Test
    void aManagerThatAnswersOnNoConnectionKeepsItsConnection() throws InterruptedException {
        silent = true;
        try (var _ = new AttemptWatch(connection)) {
            assertThat(channel.awaitTermination(4, TimeUnit.SECONDS)).isFalse();
            assertThat(channel.isShutdown()).isFalse();
        }
    }
}
