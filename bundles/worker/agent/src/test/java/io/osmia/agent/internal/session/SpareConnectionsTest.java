package io.osmia.agent.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.osmia.roles.Remotes.Remote;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rule 6.11.15. */
class SpareConnectionsTest {

    private final Map<Remote, ScriptedManager> managers = new HashMap<>();
    private final List<ManagedChannel> opened = new ArrayList<>();
    private final SpareConnections spares = new SpareConnections((address, _) -> {
        opened.add(InProcessChannelBuilder.forName(address).directExecutor().build());
        return opened.getLast();
    });

    private Remote manager() throws IOException {
        Remote remote = new Remote("m" + managers.size(), UUID.randomUUID().toString());
        managers.put(remote, new ScriptedManager(remote.address()));
        return remote;
    }

    private void awaitConnected(int count) {
        Awaitility.await().until(() -> opened.stream()
                .filter(channel -> channel.getState(false) == ConnectivityState.READY).count() == count);
    }

    @AfterEach
    void end() {
        opened.forEach(ManagedChannel::shutdownNow);
        managers.values().forEach(ScriptedManager::close);
    }

    @Test
    void twoConnectionsAreKept() throws IOException {
        List<Remote> all = List.of(manager(), manager(), manager(), manager());
        spares.renew(all);
        awaitConnected(2);

        spares.renew(all);

        assertThat(opened).hasSize(2);
        assertThat(spares.take().orElseThrow().remote()).isNotEqualTo(spares.take().orElseThrow().remote());
        assertThat(spares.take()).isEmpty();
    }

    @Test
    void theConnectionToALostManagerIsNotOffered() throws IOException {
        Remote lost = manager();
        Remote other = manager();
        spares.renew(List.of(lost, other));
        awaitConnected(2);

        managers.remove(lost).close();
        awaitConnected(1);

        assertThat(spares.take().orElseThrow().remote()).isEqualTo(other);
        assertThat(spares.take()).isEmpty();
    }

    @Test
    void aConnectionWithoutAnAnswerIsReplacedOnceForEachSession() throws IOException {
        Remote silent = new Remote("silent", UUID.randomUUID().toString());
        Server server = silentServer(silent);
        try {
            spares.renew(List.of(silent));
            awaitConnected(1);

            spares.giveBack(spares.take().orElseThrow());

            assertThat(spares.take()).isEmpty();
            SpareConnections.Spare second = spares.to(silent);
            assertThat(second.channel()).isNotSameAs(opened.getFirst());

            second.channel().getState(true);
            spares.giveBack(second);
            assertThat(spares.to(silent)).as("a third connection would not do better").isEqualTo(second);
            spares.registered();
            spares.giveBack(second);
            assertThat(spares.to(silent)).isNotEqualTo(second);
        } finally {
            server.shutdownNow();
        }
    }

    /** Answers no call. */
    private static Server silentServer(Remote manager) throws IOException {
        return InProcessServerBuilder.forName(manager.address()).executor(_ -> {}).build().start();
    }

    @Test
    void noConnectionStaysToAFormerManagerOrAfterTheEnd() throws IOException {
        spares.renew(List.of(manager()));
        awaitConnected(1);

        spares.renew(List.of(manager()));
        assertThat(opened).extracting(ManagedChannel::isShutdown).containsExactly(true, false);

        spares.close();
        spares.renew(List.of(manager()));
        assertThat(opened).allMatch(ManagedChannel::isShutdown);
    }
}
