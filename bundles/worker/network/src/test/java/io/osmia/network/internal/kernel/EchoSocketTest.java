package io.osmia.network.internal.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.kernel.EchoSocket.Packet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The native calls of networks, for the step {@code arm64} of {@code itests/long}. Needs root. */
@Tag("long")
class EchoSocketTest {

    private static final String ADDRESS = "127.0.0.1";

    @Test
    void aSocketInAnotherNamespaceGetsItsRequestAndTheReply() throws Exception {
        String namespace = "echo-" + UUID.randomUUID();
        ip("netns add " + namespace);
        try (EchoSocket socket = new EchoSocket(namespace)) {
            assertThat(socket.send(ADDRESS, "early")).as("the loopback interface of a new namespace is down").isFalse();
            ip("-n " + namespace + " link set lo up");
            assertThat(socket.send(ADDRESS, "hello")).isTrue();

            List<Packet> packets = new ArrayList<>();
            while (packets.size() < 2 && !Thread.interrupted()) {
                packets.addAll(socket.receive(2));
            }
            assertThat(packets).containsExactly(new Packet(ADDRESS, false, "hello"), new Packet(ADDRESS, true, ""));
        } finally {
            ip("netns delete " + namespace);
        }
    }

    private static void ip(String arguments) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder(("ip " + arguments).split(" ")).start().waitFor()).as(arguments).isZero();
    }
}
