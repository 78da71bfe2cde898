package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static io.osmia.itests.network.HostCluster.inside;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Machines whose links have different MTUs, with and without WireGuard (rules 5.12 and 5.13). The cluster is
 * upgraded under load.
 */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 25, unit = TimeUnit.MINUTES)
class UnequalMtuIT {

    private static final String ECHO =
            "if (fork) { my $s = IO::Socket::INET->new(LocalPort => 7, Proto => 'udp') or die;"
                    + " while ($s->recv(my $b, 9000)) { $s->send($b) } } ";

    /** Sends one datagram of each size, again if ICMP reports the MTU of the path, and prints the sizes that come back. */
    private static final String DATAGRAMS =
            "$| = 1; alarm 20; my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Proto => 'udp');"
                    + " for (1200, 1350, 8000) { $s->send('x' x $_); $s->recv(my $b, 9000) // ($!{EMSGSIZE} && redo); print length $b, ' ' }";

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @Test
    void largePacketsPassWhileLinksAndEncryptionChangeUnderRunningTasks() throws Throwable {
        Wanted.command("wg", "wireguard-tools");
        try (HostCluster cluster = new HostCluster(dir, 3)) {
            Hosts hosts = cluster.hosts();
            link(hosts, 1, 1450);
            link(hosts, 2, 1450);
            link(hosts, 3, 1400);
            cluster.of(Release.last().launcher()).start(JoinTokens::getWorker);
            cluster.osmia("cluster", "update", "--heartbeat-period", "40s");
            cluster.osmia("network", "create", "--opt", "encrypted", "safe");
            cluster.service("big", ECHO + Perl.DOWNLOAD, "--mode", "global", "--network", "safe", "--publish",
                    "8080:80",
                    "--publish", "7:7/udp");
            cluster.task("small", 2, Perl.GREETER, "--publish", "8081:80", "--hostname", "readable");
            cluster.awaitRunning("big", 3);
            List<Task> tasks = cluster.running("big");

            for (int host : List.of(3, 1, 2)) {
                cluster.on(host).of(Path.of(Distribution.launcher()));
                losesNoRequest(hosts, () -> cluster.whileStopped(host, () -> {}));
            }
            losesNoRequest(hosts, () -> awaitMtus(tasks, "1350 1250"));
            awaitMtus(List.of(cluster.task("later", 1, "sleep", "--network", "safe", "--publish", "8082:80")),
                    "1350 1250");
            largePacketsPass(hosts, tasks);
            assertThat(isReadable(hosts)).isTrue();

            losesNoRequest(hosts, () -> {
                cluster.osmia("cluster", "update", "--wireguard");
                awaitMtus(tasks, "1250 1250");
            });
            assertThat(isReadable(hosts)).isFalse();

            link(hosts, 3, 1280);
            awaitMtus(tasks, "1130 1130");
            largePacketsPass(hosts, tasks);

            losesNoRequest(hosts, () -> {
                cluster.osmia("cluster", "update", "--wireguard=false");
                awaitMtus(tasks, "1230 1130");
            });
            largePacketsPass(hosts, tasks);
            assertThat(cluster.running("big")).extracting(Task::getId)
                    .hasSameElementsAs(tasks.stream().map(Task::getId).toList());
        }
    }

    /** The client gets the route that a router before the machine would give it. Without offloads, each segment has to fit. */
    private static void link(Hosts hosts, int host, int mtu) throws Exception {
        hosts.sh(host, "ip link set eth0 gso_max_segs 1 mtu " + mtu);
        hosts.sh(hosts.client(), "ip route replace " + hosts.address(host) + " dev eth0 mtu " + mtu);
        // For the nodes' own connections, which may be older than the change.
        for (int other = 1; other < host; other++) {
            hosts.sh(other, "ip route replace " + hosts.address(host) + " dev eth0 mtu " + mtu + " table 9;"
                    + " ip rule add ipproto tcp table 9");
        }
    }

    private static void losesNoRequest(Hosts hosts, Executable change) throws Throwable {
        try (Load load = new Load(hosts, 1, hosts.address(1) + ":8081", hosts.address(3) + ":8081")) {
            change.execute();
            load.awaitSeconds(1);
            assertThat(load.end().failures()).isEmpty();
        }
    }

    /** @param mtus of the ingress network and of the encrypted one */
    private static void awaitMtus(List<Task> tasks, String mtus) {
        for (Task task : tasks) {
            await("the MTUs " + mtus, () -> Perl
                    .run(inside(task), "print join ' ', `ip link show eth0; ip link show eth1` =~ /mtu (\\d+)/g")
                    .equals(mtus));
        }
    }

    /** Three connections to one address reach the three tasks. */
    private static void largePacketsPass(Hosts hosts, List<Task> tasks) throws Exception {
        List<String> client = hosts.node(hosts.client());
        for (int host = 1; host <= 3; host++) {
            List<String> task = inside(tasks.get(host - 1));
            await("all nodes answer", () -> Perl.resolve(task, "tasks.big").size() == 3);
            for (Task other : tasks) {
                assertThat(Perl.download(client, hosts.address(host) + ":8080")).isEqualTo(10_000_000);
                assertThat(Perl.run(client, DATAGRAMS, hosts.address(host) + ":7")).isEqualTo("1200 1350 8000 ");
                assertThat(Perl.run(task, DATAGRAMS, HostCluster.address(other) + ":7")).isEqualTo("1200 1350 8000 ");
            }
        }
    }

    /** Whether the answer of a published port is readable on its way from the second machine to the first. */
    private static boolean isReadable(Hosts hosts) throws Exception {
        Process spy = hosts.spy("readable");
        try {
            assertThat(hosts.ask(1, "127.0.0.1:8081")).startsWith("readable");
            hosts.send(hosts.client(), hosts.address(1) + ":9");
            return spy.inputReader().readLine().equals("seen");
        } finally {
            spy.destroyForcibly();
        }
    }
}
