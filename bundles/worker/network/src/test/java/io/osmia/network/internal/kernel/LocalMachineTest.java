package io.osmia.network.internal.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LocalMachineTest {

    /** A text that is larger than a pipe's buffer. */
    private static final String LONG = "x".repeat(1 << 20);

    @Test
    void aProgramThatNeitherReadsNorEndsIsGivenUp() {
        assertThatThrownBy(() -> new LocalMachine(Duration.ofMillis(200)).run(LONG, List.of("tail", "-f", "/dev/null")))
                .hasMessageContaining("has not ended");
    }

    @Test
    void aProgramMayWriteWhileItReads() throws Exception {
        assertThat(new LocalMachine().run(LONG, List.of("cat"))).hasSameSizeAs(LONG);
    }

    @Test
    void theKernelTellsWhetherANamespaceHasAChain() throws Exception {
        Machine machine = new LocalMachine();
        String namespace = "chains" + ProcessHandle.current().pid();
        assumeTrue(machine.has("nft") && machine.succeeds("ip", "netns", "add", namespace), "needs root and nftables");
        Machine inside = machine.in(namespace);
        try {
            assertThat(inside.hasChain("osm_vip", "c_pre")).isFalse();
            inside.run("nft", "add table ip osm_vip; add chain ip osm_vip c_pre");
            assertThat(inside.hasChain("osm_vip", "c_pre")).isTrue();
            assertThat(inside.hasChain("osm_vip", "c_post")).isFalse();
        } finally {
            machine.run("ip", "netns", "del", namespace);
        }
        assertThat(inside.hasChain("osm_vip", "c_pre")).isFalse();
    }

    @Test
    void parametersAreSetInTheirNamespaceAlone() throws Exception {
        Machine machine = new LocalMachine();
        String namespace = "parameters" + ProcessHandle.current().pid();
        assumeTrue(machine.succeeds("ip", "netns", "add", namespace), "needs root");
        Machine inside = machine.in(namespace);
        try {
            // Only the namespace has this interface, so a mistake cannot change the machine.
            inside.run("ip", "link", "set", "lo", "name", "osmtest");
            inside.set("ipv4/conf/osmtest/tag=17", "ipv4/conf/osmtest/route_localnet=1");

            assertThat(inside.run("sh", "-c", "cd /proc/sys/net/ipv4/conf/osmtest; cat tag route_localnet"))
                    .isEqualTo("17\n1\n");
            assertThatThrownBy(() -> inside.set("ipv4/absent=1")).hasMessageContainingAll(namespace, "ipv4/absent");
        } finally {
            machine.run("ip", "netns", "del", namespace);
        }
    }

    @Test
    void aFailureHasTheOutputOfTheProgram() {
        assertThatThrownBy(() -> new LocalMachine().run("sh", "-c", "echo no >&2; exit 1"))
                .hasMessageEndingWith(": no");
    }
}
