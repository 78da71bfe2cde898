package io.osmia.raft.internal.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Rule 8.1.3. */
class SilentMemberTest {

    private static ServerSocket port() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static SilentMember at(ServerSocket port, Duration patience) {
        return new SilentMember("127.0.0.1:" + port.getLocalPort(), patience);
    }

    @Test
    void aMemberIsAwaitedUntilItsProcessEnds() throws IOException {
        try (ServerSocket port = port(); SilentMember member = at(port, Duration.ofDays(1))) {
            try (Socket _ = port.accept()) {
                assertThat(member.isAwaited()).isTrue();
            }
            await().until(() -> !member.isAwaited());
        }
    }

    @Test
    void aMemberThatOnlyAcceptsConnectionsRunsOutOfTime() throws IOException {
        try (ServerSocket port = port(); SilentMember member = at(port, Duration.ofMillis(100))) {
            await().until(() -> !member.isAwaited());
        }
    }
}
