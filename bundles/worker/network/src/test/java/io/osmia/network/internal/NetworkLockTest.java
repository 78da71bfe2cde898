package io.osmia.network.internal;

import static org.assertj.core.api.Assertions.assertThat;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkLockTest {

    @TempDir
    Path dir;

    private Path one;
    private Path other;

    @BeforeEach
    void nodes() throws Exception {
        one = Files.createDirectory(dir.resolve("one"));
        other = Files.createDirectory(dir.resolve("other"));
    }

    private NetworkLock claim(Path node, boolean inUse) throws Exception {
        return NetworkLock.of(dir.resolve("claim"), node, inUse);
    }

    @Test
    void theSecondNodeIsToldWhoHasTheNetworks() throws Exception {
        try (NetworkLock first = claim(one, false); NetworkLock second = claim(other, true)) {
            assertThat(first.objection()).isEmpty();
            assertThat(second.objection())
                    .isEqualTo(
                            "the node with state directory " + one + " already manages the networks of this machine");
        }
        try (NetworkLock second = claim(other, false); NetworkLock first = claim(one, false)) {
            assertThat(second.objection()).isEmpty();
            assertThat(first.objection()).contains(other.toString());
        }
    }

    @Test
    void tasksOfANodeThatIsStoppedKeepTheirNetworks() throws Exception {
        claim(one, false).close();
        try (NetworkLock second = claim(other, true); NetworkLock first = claim(one, true)) {
            assertThat(second.objection()).startsWith("tasks of the node with state directory " + one + " may use");
            assertThat(first.objection()).isEmpty();
        }
        Files.delete(one);
        try (NetworkLock second = claim(other, true)) {
            assertThat(second.objection()).isEmpty();
        }
    }
}
