package io.osmia.node.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.transport.NodeArrival;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LearnedAddressTest {

    private static final String PUBLIC = "203.0.113.1";
    private static final String PRIVATE = "10.0.5.1";

    @TempDir
    Path state;

    private final Set<String> machine = new HashSet<>(Set.of(PUBLIC, PRIVATE));

    @BeforeEach
    void createFolder() throws IOException {
        Files.createDirectory(state.resolve("raft"));
    }

    private LearnedAddress start(String... listed) {
        return new LearnedAddress(state, List.of(listed), machine::contains);
    }

    private static NodeArrival at(String local) {
        return new NodeArrival("10.0.5.2", local, local);
    }

    @Test
    void theFirstNodeOnAnotherMachineDecidesAlsoAfterRestarts() {
        start().arrived(at("127.0.0.1"), () -> false);
        assertThat(start(PUBLIC).host()).isEmpty();
        start(PUBLIC).arrived(at(PRIVATE), () -> true);
        start(PUBLIC).arrived(at(PUBLIC), () -> true);
        assertThat(start(PUBLIC).host()).contains(PRIVATE);
    }

    @Test
    void anUpgradedManagerKeepsItsAddressIfNodesUseIt() {
        LearnedAddress address = start(PUBLIC);
        address.arrived(at(PRIVATE), () -> true);
        assertThat(address.host()).contains(PUBLIC);
        address.arrived(at(PRIVATE), () -> false);
        assertThat(address.host()).contains(PRIVATE);
    }

    @Test
    void aMissingAddressReturnsUnlessANodeHasUsedAnother() {
        machine.remove(PRIVATE);
        assertThat(start(PRIVATE).host()).isEmpty();
        machine.add(PRIVATE);
        assertThat(start(PUBLIC).host()).contains(PRIVATE);
        machine.remove(PRIVATE);
        start().arrived(at(PUBLIC), () -> true);
        machine.add(PRIVATE);
        assertThat(start().host()).contains(PUBLIC);
    }

    @Test
    void theDialedAddressCountsBehindNatButNotBehindAProxy() {
        start().arrived(new NodeArrival("10.0.5.9", PRIVATE, "198.51.100.1"), () -> false);
        assertThat(start().host()).contains(PRIVATE);
        start().arrived(new NodeArrival("192.0.2.9", PRIVATE, "198.51.100.1"), () -> false);
        assertThat(start().host()).contains("198.51.100.1");
        start().arrived(new NodeArrival("192.0.2.9", PRIVATE, "198.51.100.2"), () -> true);
        assertThat(start().host()).contains("198.51.100.2");
    }

    @Test
    void theAddressOfAFlagOutlastsTheFlag() {
        start(PUBLIC);
        LearnedAddress.forget(state);
        assertThat(start(PRIVATE).host()).contains(PRIVATE);
    }
}
