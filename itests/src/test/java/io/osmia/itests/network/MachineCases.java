package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.address;
import static io.osmia.itests.network.HostCluster.await;
import static io.osmia.itests.network.HostCluster.inside;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.wire.osmia.NetworkNews;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The changes that networks make to the machines, and the findings of {@code node doctor} about them. */
abstract class MachineCases {

    private final HostCluster cluster;
    private final Hosts hosts;

    MachineCases(HostCluster cluster) {
        this.cluster = cluster;
        this.hosts = cluster.hosts();
    }

    @Test
    void aSubnetOfTheClusterHidesNoAddressFromTheMachineOrFromOtherNetworks() throws Exception {
        cluster.osmia("network", "create", "--subnet", "10.0.0.0/24", "shadow");
        cluster.osmia("network", "create", "chosen");
        cluster.task("shadowing", 3, Perl.GREETER, "--network", "shadow", "--publish", "8010:80");
        Task neighbour = cluster.task("neighbour", 3, Perl.GREETER, "--network", "chosen");
        String nameServer = hosts.address(hosts.client()) + ":53";
        assertThat(Perl.reachable(hosts.node(3), nameServer)).containsExactly(nameServer);
        assertThat(Perl.reachable(inside(neighbour), nameServer)).containsExactly(nameServer);
        await("a client with an address of the subnet is served",
                () -> !hosts.ask(hosts.client(), "10.0.5.3:8010").isEmpty());
        assertThat(address(neighbour)).as("a chosen subnet avoids the LAN").doesNotStartWith("10.0.");
        assertThat(hosts.sh(3, "ip route").lines().map(route -> route.split(" ", -1)[0]))
                .containsExactly("default", "10.0.0.0/16", "169.254.111.114/31");
    }

    @Test
    void theClusterHasItsOwnPool() throws Exception {
        cluster.osmia("cluster", "update", "--default-addr-pool", "10.0.0.0/16,10.64.0.0/12",
                "--default-addr-pool-mask-length", "25");
        cluster.osmia("network", "create", "pooled");
        await("the network has a subnet",
                () -> cluster.osmia("network", "ls")
                        .matches("(?s).*pooled\\s+overlay\\s+10\\.(6[4-9]|7\\d)\\.\\S+/25.*"));
    }

    @Test
    void theMachineDoesNotBecomeARouter() throws Exception {
        // Podman turns forwarding on for all interfaces when another case has used its bridge, and leaves it on.
        hosts.sh(3, "echo 0 >/proc/sys/net/ipv4/ip_forward");
        hosts.sh(3, """
                ip netns add beyond
                ip link add eth1 type veth peer name eth0 netns beyond
                ip addr add 192.168.77.1/24 dev eth1
                ip link set eth1 up
                ip -n beyond addr add 192.168.77.2/24 dev eth0
                ip -n beyond link set eth0 up
                ip -n beyond route add default via 192.168.77.1
                """);
        hosts.sh(hosts.client(), "ip route add 192.168.77.0/24 via 10.0.5.3");
        try {
            cluster.task("both-sides", 3, Perl.GREETER, "--publish", "8011:80");
            List<String> beyond = new ArrayList<>(hosts.node(3));
            beyond.addAll(List.of("nsenter", "--net=/run/netns/beyond"));
            await("the port is open at the new interface", () -> !Perl.ask(beyond, "192.168.77.1:8011").isEmpty());
            assertThat(Perl.reachable(beyond, hosts.address(hosts.client()) + ":53")).isEmpty();
        } finally {
            hosts.sh(3, "ip link del eth1; ip netns del beyond");
        }
    }

    @Test
    void theOperatorsRulesInDockerUserDecideFirstAndAFlushedFirewallIsRepaired() throws Exception {
        cluster.task("filtered", 3, Perl.GREETER, "--publish", "8012:80");
        for (int host : List.of(1, 2)) {
            String published = hosts.address(host) + ":8012";
            assertThat(hosts.sh(host, "iptables -S FORWARD")).startsWith("-P FORWARD DROP");
            await("the port is open", () -> !hosts.ask(hosts.client(), published).isEmpty());
            hosts.sh(host, "iptables -I DOCKER-USER -s 10.0.0.2 -p tcp --dport 8012 -j DROP");
            assertThat(Perl.reachable(hosts.node(hosts.client()), published)).isEmpty();
            hosts.sh(host, "iptables -D DOCKER-USER 1");
        }
        hosts.sh(1, "nft delete table ip osm_node; iptables -D FORWARD -o osm0 -j ACCEPT");
        await("the port is open again", () -> !hosts.ask(hosts.client(), "10.0.5.1:8012").isEmpty());
    }

    @Test
    void theDoctorNamesAClosedPortAndTheNodeBehindIt() throws Exception {
        cluster.task("patient", 2, Perl.GREETER, "--publish", "8013:80");
        await("all is well", () -> cluster.doctor(2).code() == 0);
        hosts.sh(2, "iptables -D INPUT -p udp -m multiport --dports 4789,51820:51821 -j ACCEPT");
        try {
            Distribution.Result closed = cluster.doctor(2);
            assertThat(closed.code()).isEqualTo(1);
            assertThat(closed.out())
                    .contains(
                            "-> for node in 10.0.5.1 10.0.5.3; do iptables-legacy -I INPUT -s $node -p udp --dport 4789 -j ACCEPT; done",
                            "at 10.0.5.1")
                    .containsPattern("engine +ok");
        } finally {
            hosts.sh(2, "iptables -A INPUT -p udp -m multiport --dports 4789,51820:51821 -j ACCEPT");
        }
    }

    /** A node saves its facts a second after a change. The test's folder has them as they are in that second. */
    @Test
    void theDoctorDoesNotProbeANetworkThatTheNodeHasLeft(@TempDir Path state) throws Exception {
        cluster.task("staying", 2, Perl.GREETER, "--publish", "8019:80");
        NetworkNews.Builder outdated = NetworkNews.newBuilder();
        outdated.addFactsBuilder().getNetworkBuilder().setId("left").setVni(99).setSubnet("10.99.0.0/24");
        outdated.addFactsBuilder().getPeerBuilder().setNetworkId("left").setMachine("10.0.5.1").setAddress("10.99.0.2");
        Files.write(Files.createDirectories(state.resolve("worker/networks")).resolve("facts"),
                outdated.build().toByteArray());
        hosts.sh(2, "nft 'table ip left { chain c { type filter hook prerouting priority -300;"
                + " ip daddr 10.99.0.2 counter drop; }; }'");
        try {
            assertThat(cluster.doctor(2, state).out()).containsPattern("nodes +ok");
            assertThat(hosts.sh(2, "nft list table ip left")).contains("packets 0 ");
        } finally {
            hosts.sh(2, "nft delete table ip left");
        }
    }

    /** The neighbour answers as EC2's metadata service does, whose hop limit of 2 admits the containers on Docker's bridge. */
    @Test
    void aTaskIsOneHopBehindItsMachine() throws Exception {
        Task task = cluster.task("near", 3, Perl.GREETER, "--publish", "8017:80");
        String neighbour = hosts.address(hosts.client()) + ":53";
        String limit = "echo %d >/proc/sys/net/ipv4/ip_default_ttl";
        try {
            hosts.sh(hosts.client(), limit.formatted(2));
            assertThat(Perl.reachable(inside(task), neighbour)).containsExactly(neighbour);

            hosts.sh(hosts.client(), limit.formatted(1));
            assertThat(Perl.reachable(hosts.node(3), neighbour)).containsExactly(neighbour);
            assertThat(Perl.reachable(inside(task), neighbour)).isEmpty();
        } finally {
            hosts.sh(hosts.client(), limit.formatted(64));
        }
    }

    /** Oracle Cloud's images have such a rule. */
    @Test
    void aMachineThatRejectsLinkLocalOutputReachesItsPublishedPorts() throws Exception {
        String rejection = "OUTPUT -d 169.254.0.0/16 -p tcp -j REJECT --reject-with tcp-reset";
        List<Integer> backends = List.of(1, 2);
        for (int host : backends) {
            hosts.sh(host, "iptables -A " + rejection);
        }
        cluster.task("local", 3, Perl.GREETER, "--publish", "8018:80");

        for (int host : backends) {
            await("the machine reaches the port", () -> !hosts.ask(host, "127.0.0.1:8018").isEmpty());
            assertThat(hosts.ask(host, hosts.address(host) + ":8018")).isNotEmpty();
            assertThat(hosts.sh(host, "iptables -S OUTPUT").lines())
                    .endsWith("-A OUTPUT -d 169.254.111.115/32 -j ACCEPT", "-A " + rejection);
            hosts.sh(host, "iptables -D " + rejection);
        }
    }
}
