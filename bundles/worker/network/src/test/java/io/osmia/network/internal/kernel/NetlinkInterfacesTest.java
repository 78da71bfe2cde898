package io.osmia.network.internal.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads with iproute2 what the netlink messages have changed. */
class NetlinkInterfacesTest {

    /** Above the 24 bits of a real VNI, so that no switch of a node has the same name. */
    private final int vni = ThreadLocalRandom.current().nextInt(1 << 24, Integer.MAX_VALUE);
    private final String network = KernelNames.network(vni);
    private final String task = "netlink-" + UUID.randomUUID();
    private final Machine machine = new LocalMachine();
    private final Interfaces interfaces = new NetlinkInterfaces();

    @BeforeEach
    void addNamespaces() throws Exception {
        assumeTrue(machine.succeeds("ip", "netns", "add", network), "needs root");
        run("ip netns add " + task);
        run("ip -n " + network + " link add br0 up type bridge");
    }

    @AfterEach
    void deleteNamespaces() throws Exception {
        machine.succeeds("ip", "netns", "delete", network);
        machine.succeeds("ip", "netns", "delete", task);
    }

    @Test
    void aPortReplacesTheOneWithItsName() throws Exception {
        interfaces.add(port("10.0.1.2"));
        interfaces.add(port("10.0.1.3"));

        assertThat(run("ip -n " + task + " address show eth0"))
                .contains(",UP", "mtu 1400", "02:42:0a:00:01:03", "inet 10.0.1.3/24").doesNotContain("10.0.1.2");
        assertThat(run("bridge -n " + network + " -details link show dev p1"))
                .contains("master br0", "learning off", " flood off", "mcast_flood off");
        assertThat(run("bridge -n " + network + " fdb show dev p1"))
                .contains("02:42:0a:00:01:03 master br0 static").doesNotContain("02:42:0a:00:01:02");
    }

    @Test
    void aRefusedGatewayIsNamedWithTheCauseAndKeepsTheRoute() throws Exception {
        interfaces.add(port("10.0.1.2"));
        interfaces.route(task, Optional.of("10.0.1.1"));

        assertThatIOException().isThrownBy(() -> interfaces.route(task, Optional.of("10.9.9.9")))
                .withMessageContainingAll("10.9.9.9", task, "Network is unreachable");
        assertThat(run("ip -n " + task + " route")).contains("default via 10.0.1.1 dev eth0");
    }

    @Test
    void anInterfaceThatIsMissingOrDownIsNotUp() throws Exception {
        assertThat(interfaces.isUp(task, "eth0")).isFalse();
        interfaces.add(port("10.0.1.2"));
        assertThat(interfaces.isUp(task, "eth0")).isTrue();
        run("ip -n " + task + " link set eth0 down");
        assertThat(interfaces.isUp(task, "eth0")).isFalse();
    }

    @Test
    void theFileOfAFormerNamespaceCannotBeEntered() throws Exception {
        assertThat(interfaces.canEnter(task)).isTrue();
        run("umount " + KernelNames.path(task));
        assertThat(interfaces.canEnter(task)).isFalse();
    }

    @Test
    void aProcessThatHasEndedLeavesNoNamespace() {
        String namespace = task + "-ended";

        assertThatIOException().isThrownBy(() -> interfaces.attach(namespace, Integer.MAX_VALUE))
                .withMessageContaining("No such file or directory");
        assertThat(Path.of(KernelNames.path(namespace))).doesNotExist();
    }

    private SwitchPort port(String address) {
        return new SwitchPort(vni, "p1", task, "eth0", address, 24, 1400);
    }

    private String run(String command) throws IOException, InterruptedException {
        return machine.run("", List.of(command.split(" ")));
    }
}
