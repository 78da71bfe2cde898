package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static io.osmia.itests.network.HostCluster.inside;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The upgrade of a cluster with networks from the last release, node by node. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class UpgradeIT {

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @Test
    void nodesOfBothVersionsShareNetworksAndNoTaskRestarts() throws Throwable {
        try (HostCluster cluster = new HostCluster(dir, 3)) {
            Hosts hosts = cluster.hosts();
            hosts.sh(1, "iptables -P FORWARD DROP");
            cluster.of(Release.last().launcher()).start(JoinTokens::getWorker);
            // A long heartbeat period, so that no node becomes DOWN during a slow restart.
            cluster.osmia("cluster", "update", "--heartbeat-period", "40s");
            cluster.osmia("network", "create", "--subnet", "10.7.0.0/24", "plain");
            cluster.osmia("network", "create", "--subnet", "10.8.0.0/24", "--opt", "encrypted", "veiled");
            cluster.osmia("network", "create", "--subnet", "10.9.0.0/16", "--ingress", "ingress");
            cluster.service("plain", Perl.GREETER, "--mode", "global", "--network", "plain", "--publish", "8080:80");
            cluster.service("veiled", Perl.GREETER, "--mode", "global", "--network", "veiled");
            cluster.awaitRunning("plain", 3);
            cluster.awaitRunning("veiled", 3);
            List<Integer> pids = pids(cluster);
            allReachEachOther(cluster);
            List<Process> connections = List.of(connect(cluster, "plain"), connect(cluster, "veiled"));
            // One worker is upgraded before the manager, and the other worker after it.
            for (int host : List.of(2, 1, 3)) {
                cluster.upgrade(host);
                allReachEachOther(cluster);
                cluster.task("new-" + host, host, Perl.GREETER, "--network", "plain");
                cluster.osmia("service", "rm", "new-" + host);
            }
            assertThat(pids(cluster)).hasSameElementsAs(pids);
            for (Process connection : connections) {
                connection.outputWriter().close();
                assertThat(connection.inputReader().readLine()).isEqualTo("still open");
            }
            assertThat(Perl.reachable(inside(cluster.running("plain").getFirst()), "127.0.0.11:53")).isNotEmpty();
        }
    }

    /** Connects two tasks of a service. The process uses the connection again when its input ends, and prints the answer. */
    private static Process connect(HostCluster cluster, String service) throws IOException {
        List<Task> tasks = cluster.running(service);
        Process server = Perl.start(inside(tasks.getLast()), "$| = 1; alarm 900;"
                + " my $s = IO::Socket::INET->new(LocalPort => 82, Listen => 1) or die; print qq(up\\n);"
                + " my $c = $s->accept; print $c scalar <$c>");
        assertThat(server.inputReader().readLine()).isEqualTo("up");
        Process client = Perl.start(inside(tasks.getFirst()), "$| = 1; alarm 900;"
                + " my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0]) or die; print qq(up\\n);"
                + " <STDIN>; print $s qq(still open\\n); print scalar <$s>",
                HostCluster.address(tasks.getLast()) + ":82");
        assertThat(client.inputReader().readLine()).isEqualTo("up");
        return client;
    }

    private static List<Integer> pids(HostCluster cluster) {
        return Stream.of("plain", "veiled").flatMap(service -> cluster.running(service).stream())
                .map(task -> task.getStatus().getContainer().getPid())
                .toList();
    }

    private static void allReachEachOther(HostCluster cluster) {
        for (String service : List.of("plain", "veiled")) {
            for (Task task : cluster.running(service)) {
                awaitAnswersOfAll(inside(task), service + ":80");
            }
        }
        for (int host = 1; host <= 3; host++) {
            awaitAnswersOfAll(cluster.hosts().node(cluster.hosts().client()), cluster.hosts().address(host) + ":8080");
        }
    }

    private static void awaitAnswersOfAll(List<String> client, String server) {
        Set<String> answering = new TreeSet<>();
        await("three tasks answer at " + server + " to " + client, () -> {
            Stream.of(Perl.ask(client, server).split(" ", -1)[0]).filter(name -> !name.isEmpty())
                    .forEach(answering::add);
            return answering.size() == 3;
        });
    }
}
