package io.osmia.executor.podman.internal;

import static org.assertj.core.api.Assertions.assertThat;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PodmanSocketTest {

    private static final Map<String, String> SESSION = Map.of("XDG_RUNTIME_DIR", "/session");

    @Test
    void aNodeWithoutRootTakesTheSocketOfItsUser() {
        assertThat(PodmanSocket.of(PodmanSocket.OF_ROOT, 1000, SESSION)).hasToString("/session/podman/podman.sock");
        assertThat(PodmanSocket.of(PodmanSocket.OF_ROOT, 1000, Map.of()))
                .hasToString("/run/user/1000/podman/podman.sock");
    }

    @Test
    void rootAndAStatedSocketAreNotRedirected() {
        assertThat(PodmanSocket.of(PodmanSocket.OF_ROOT, 0, SESSION)).hasToString(PodmanSocket.OF_ROOT);
        assertThat(PodmanSocket.of("/own.sock", 1000, SESSION)).hasToString("/own.sock");
    }
}
