package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.StatusRuntimeException;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.text.HostPort;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.RaftMemberStatus.Reachability;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Nodes without address flags, on machines with a public and a private interface. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class AddressesIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    private HostCluster cluster;
    private Hosts hosts;

    private void machines(int count) throws Exception {
        cluster = new HostCluster(dir, count).listeningEverywhere();
        hosts = cluster.hosts();
        hosts.addPublicInterfaces();
        for (int host = 1; host <= count; host++) {
            cluster.withoutDocker(host).withoutPodman(host);
        }
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void managersUseTheNetworkByWhichTheyJoinedAndFollowNewAddresses() throws Exception {
        machines(3);
        hosts.closePublicPorts();
        cluster.start(JoinTokens::getManager);
        awaitAddresses("10.0.5.1", "10.0.5.2", "10.0.5.3");
        deploy();
        for (int host = 1; host <= 3; host++) {
            assertThat(hosts.sh(host, "nft list table inet public")).contains("packets 0 ");
        }

        if (cluster.leader() != cluster.on(1)) {
            AskingAgain.cli(cluster.on(1), "cluster", "leader", "n1");
        }
        move(3);
        awaitAddresses("10.0.5.1", "10.0.5.2", "10.0.6.3");
        move(1);
        awaitAddresses("10.0.6.1", "10.0.5.2", "10.0.6.3");
        awaitServed();

        cluster.on(2).kill();
        AskingAgain.cli(cluster.on(1), "cluster", "update", "--task-history", "7");
        AskingAgain.cli(cluster.on(3), "cluster", "update", "--task-history", "8");
    }

    @Test
    void aWorkerBehindNatKeepsItsJoinAddressAndGetsNoTasksOfNetworks() throws Throwable {
        machines(3);
        behindNat(3);
        cluster.addNode().start();
        cluster.osmia("cluster", "update", "--wireguard=false");
        join("10.0.5.1:4242", "worker");
        awaitAddresses("10.0.5.1", "10.0.5.2");
        Node home = join("203.0.113.1:4242", "worker");
        awaitAddresses("10.0.5.1", "10.0.5.2", "198.51.100.3");
        cluster.service("web", Perl.GREETER, "--replicas", "3", "--publish", "8080:80");
        cluster.awaitRunning("web", 3);
        assertThat(cluster.running("web")).map(cluster::hostOf).containsOnly(1, 2);
        awaitStatus("node n3: The node gets no tasks", "198.51.100.3", "--wireguard");

        long sessions = HostCluster.sessions(home);
        cluster.whileStopped(1, () -> {});
        HostCluster.await("the worker is back", () -> HostCluster.sessions(home) > sessions);
        awaitAddresses("10.0.5.1", "10.0.5.2", "198.51.100.3");
    }

    @Test
    void managersBehindOneToOneNatAdvertiseTheirPublicAddresses() throws Exception {
        machines(2);
        behindNat(1);
        behindNat(2);
        cluster.addNode().start();
        join("198.51.100.1:4242", "manager");
        awaitAddresses("198.51.100.1", "198.51.100.2");
    }

    @Test
    void noSecondNodeCutsOffAFirstOneWithoutWireGuard() throws Exception {
        machines(2);
        hosts.sh(1, "mount --bind /etc/hostname $(command -v wg)");
        cluster.addNode().start();
        cluster.task("web", 1, Perl.GREETER, "--publish", "8080:80");

        Node second = join("10.0.5.1:4242", "worker");

        HostCluster.await("the refusal",
                () -> second.logText().contains("refuses this node: with a second node the cluster uses WireGuard"));
        assertThat(cluster.ready()).isOne();
        HostCluster.await("the port answers", () -> !hosts.ask(hosts.client(), "10.0.5.1:8080").isEmpty());
    }

    @Test
    void theFirstNodeDoesNotAdoptAFloatingAddress() throws Exception {
        machines(1);
        hosts.sh(1, "ip link del eth1; ip addr add 203.0.113.100/24 dev eth0; ip addr add 203.0.113.101/32 dev eth0");
        cluster.addNode().start();
        assertThat(AskingAgain.cli(cluster.on(1), "cluster", "join-token", "worker").out())
                .contains("203.0.113.1:4242");
        awaitAddresses("203.0.113.1");
    }

    @Test
    void machinesWithOnlyIpv6FormACluster() throws Exception {
        machines(2);
        for (int host = 1; host <= 2; host++) {
            hosts.sh(host,
                    "ip link del eth1; ip addr flush dev eth0; ip addr add 2001:db8::" + host + "/64 dev eth0 nodad");
        }
        cluster.addNode().start();
        awaitAddresses("2001:db8:0:0:0:0:0:1");
        cluster.osmia("cluster", "update", "--wireguard=false");
        cluster.task("web", 1, Perl.GREETER, "--publish", "8080:80");
        HostCluster.await("a single node has networks", () -> !hosts.ask(1, "127.0.0.1:8080").isEmpty());
        join("[2001:db8::1]:4242", "manager");
        awaitAddresses("2001:db8:0:0:0:0:0:1", "2001:db8:0:0:0:0:0:2");
        awaitStatus("node n2: The node gets no tasks", "--wireguard");
    }

    @Test
    void anUpgradedClusterKeepsItsPublicAddressesUntilItIsMoved() throws Throwable {
        machines(3);
        cluster.of(Release.named("1.0.0").launcher()).addNode().start();
        cluster.osmia("cluster", "update", "--heartbeat-period", "40s");
        join("10.0.5.1:4242", "manager");
        join("10.0.5.1:4242", "manager");
        awaitAddresses("203.0.113.1", "203.0.113.2", "203.0.113.3");
        deploy();
        List<String> tasks = cluster.running("web").stream().map(Task::getId).toList();
        cluster.upgradeAtOnce();
        awaitAddresses("203.0.113.1", "203.0.113.2", "203.0.113.3");
        awaitServed();
        awaitStatus("network-unencrypted", "--advertise-remote-api");

        String[] addresses = {"203.0.113.1", "203.0.113.2", "203.0.113.3"};
        for (int host : List.of(1, 2, 3)) {
            addresses[host - 1] = hosts.address(host);
            cluster.whileStopped(host,
                    () -> cluster.on(host).flag("--advertise-remote-api", hosts.address(host) + ":4242"));
            awaitAddresses(addresses);
        }
        HostCluster.await("the problem ends", () -> !cluster.on(1).cli("status").out().contains("network-unencrypted"));
        hosts.closePublicPorts();
        awaitServed();
        assertThat(cluster.running("web")).map(Task::getId).hasSameElementsAs(tasks);
    }

    private Node join(String address, String role) throws Exception {
        String token = AskingAgain.cli(cluster.on(1), "cluster", "join-token", "--quiet", role).out().strip();
        Node node = cluster.addNode().flag("--join-addr", address).environment("OSMIA_JOIN_TOKEN", token);
        node.launch();
        return node;
    }

    private void move(int host) throws Exception {
        hosts.sh(host, "ip addr flush dev eth1; ip addr add 10.0.6." + host + "/16 dev eth1");
    }

    /** Leaves the machine only 192.168.N.2, which the router maps to 198.51.100.N. The router forwards to no private address. */
    private void behindNat(int host) throws Exception {
        hosts.sh(host, """
                ip link del eth1; ip addr flush dev eth0
                ip addr add 192.168.%1$d.2/24 dev eth0; ip route replace default via 192.168.%1$d.1
                """.formatted(host));
        hosts.sh(hosts.client(), """
                ip addr add 192.168.%1$d.1/24 dev eth0
                sysctl -q net.ipv4.ip_forward=1 net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.eth0.send_redirects=0
                nft -f - <<END
                table ip nat%1$d {
                    chain private { type filter hook prerouting priority -300; ip daddr { 10.0.5.0/24, 192.168.%1$d.2 } drop; }
                    chain in { type nat hook prerouting priority -100; ip daddr 198.51.100.%1$d dnat to 192.168.%1$d.2; }
                    chain out { type nat hook postrouting priority 100; ip saddr 192.168.%1$d.2 snat to 198.51.100.%1$d; }
                }
                END
                """.formatted(host));
    }

    private void deploy() throws Exception {
        cluster.service("web", Perl.GREETER, "--mode", "global", "--publish", "8080:80");
        cluster.awaitRunning("web", 3);
        awaitServed();
    }

    /** Waits until a visitor gets answers from all tasks through each machine. */
    private void awaitServed() {
        for (int host = 1; host <= 3; host++) {
            String server = "203.0.113." + host + ":8080";
            Set<String> answers = new HashSet<>();
            HostCluster.await("all tasks answer at " + server, () -> {
                answers.add(hosts.ask(hosts.client(), server));
                answers.remove("");
                return answers.size() >= 3;
            });
        }
    }

    /** Waits until the leader has ready nodes at these addresses, and reaches each manager there. */
    private void awaitAddresses(String... addresses) {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofMillis(500))
                .ignoreException(StatusRuntimeException.class).untilAsserted(() -> assertThat(
                        cluster.leader().linearizable().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList())
                        .map(AddressesIT::workingAddress).containsExactlyInAnyOrder(addresses));
    }

    private static String workingAddress(io.osmia.wire.swarmkit.Node node) {
        if (node.getStatus().getState() != NodeStatus.State.READY) {
            return "not ready";
        }
        if (node.getSpec().getDesiredRole() == NodeRole.WORKER) {
            return node.getStatus().getAddr();
        }
        return node.getManagerStatus().getReachability() == Reachability.REACHABLE
                ? HostPort.parse(node.getManagerStatus().getAddr()).host()
                : "unreachable";
    }

    private void awaitStatus(String... texts) {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(cluster.on(1).cli("status").out()).contains(texts));
    }
}
