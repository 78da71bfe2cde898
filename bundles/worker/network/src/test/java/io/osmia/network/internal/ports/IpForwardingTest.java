package io.osmia.network.internal.ports;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IpForwardingTest {

    private static final List<String> INTERFACES = List.of("eth0", "eth1", "vpn0");

    @TempDir
    private Path dir;

    private void set(String name, int value) throws IOException {
        Files.writeString(Files.createDirectories(dir.resolve(name)).resolve("forwarding"), value + "\n");
    }

    @BeforeEach
    void aMachineThatForwardsForItsVpnAlone() throws IOException {
        for (String name : List.of("all", "eth0", "eth1")) {
            set(name, 0);
        }
        set("vpn0", 1);
    }

    @Test
    void theInterfacesThatTheNodeEnablesReachNoOthersAlsoAfterARestart() throws IOException {
        Map<String, List<String>> unrouted = new IpForwarding(dir, dir).unrouted(INTERFACES);
        assertThat(unrouted).isEqualTo(Map.of("eth0", List.of("eth1", "vpn0"), "eth1", List.of("eth0", "vpn0")));
        new IpForwarding(dir, dir).enable(unrouted.keySet());
        assertThat(dir.resolve("eth0/forwarding")).hasContent("1");
        assertThat(new IpForwarding(dir, dir).unrouted(INTERFACES)).isEqualTo(unrouted);
        new IpForwarding(dir, dir).restore();
        assertThat(dir.resolve("eth0/forwarding")).hasContent("0");
        assertThat(dir.resolve("vpn0/forwarding")).hasContent("1");
    }

    @Test
    void aMachineThatBecomesARouterIsLeftAlone() throws IOException {
        IpForwarding forwarding = new IpForwarding(dir, dir);
        forwarding.enable(Set.of("eth0"));
        set("all", 1);
        assertThat(forwarding.unrouted(INTERFACES)).isEmpty();
        forwarding.restore();
        assertThat(dir.resolve("eth0/forwarding")).hasContent("1");
    }
}
