package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static io.osmia.itests.network.HostCluster.inside;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Published ports. */
abstract class PortCases {

    private final HostCluster cluster;
    private final Hosts hosts;

    PortCases(HostCluster cluster) {
        this.cluster = cluster;
        this.hosts = cluster.hosts();
    }

    /** A server that answers with its host name, the client's address, and the answer of the service {@code db}. */
    private static final String WEB =
            "use Sys::Hostname; my $s = IO::Socket::INET->new(LocalPort => 80, Listen => 100, ReuseAddr => 1) or die;"
                    + " while (my $c = $s->accept) { my $d = IO::Socket::INET->new(PeerAddr => 'db:6379', Timeout => 5);"
                    + " print $c hostname, ' ', $c->peerhost, ' ', $d ? <$d> : 'no db', qq(\\n); close $c }";

    private static final String DB =
            "my $s = IO::Socket::INET->new(LocalPort => 6379, Listen => 100, ReuseAddr => 1) or die;"
                    + " while (my $c = $s->accept) { print $c 'data for ', $c->peerhost; close $c }";

    /** With TCP_REPAIR a socket closes without a packet, so the kernels keep its flows, as they do after some resets. */
    private static final String CLOSE_SILENTLY = "setsockopt($c, 6, 19, 1) or die $!; close $c;";

    private static final String SILENT_SERVER = "my $s = IO::Socket::INET->new(LocalPort => 80, Listen => 9) or die;"
            + " while (my $c = $s->accept) { " + CLOSE_SILENTLY + " }";

    private static String connectFrom(int port, List<String> place, String server) throws Exception {
        return Perl.run(place,
                "my $c = IO::Socket::INET->new(PeerAddr => $ARGV[0], LocalPort => $ARGV[1], Timeout => 30)"
                        + " or print $! and exit; " + CLOSE_SILENTLY + " print 'connected'",
                server, Integer.toString(port));
    }

    private static void awaitOpen(List<String> place, String... servers) throws Exception {
        await("the service accepts connections", () -> Perl.reachable(place, servers).size() == servers.length);
    }

    @Test
    void aClientUsesItsPortAgainThroughAnotherNode() throws Exception {
        List<String> client = hosts.node(hosts.client());
        cluster.task("returning", 2, SILENT_SERVER, "--cap-add", "NET_ADMIN", "--publish",
                "published=8051,target=80,preserve-source");
        awaitOpen(client, "10.0.5.1:8051", "10.0.5.2:8051", "10.0.5.3:8051");
        for (int host : List.of(1, 2, 3, 1)) {
            assertThat(connectFrom(7001, client, hosts.address(host) + ":8051")).as("node %d", host)
                    .isEqualTo("connected");
        }
    }

    @Test
    void clientsUseTheirPortsAgainAfterTheTaskWasReplaced() throws Throwable {
        cluster.osmia("network", "create", "reused");
        Task first =
                cluster.task("replaced", 2, SILENT_SERVER, "--cap-add", "NET_ADMIN", "--network", "reused", "--publish",
                        "8052:80",
                        "--update-order", "start-first", "--stop-signal", "SIGKILL");
        List<String> task = inside(cluster.task("reusing", 3, "sleep", "--network", "reused"));
        List<String> client = hosts.node(hosts.client());
        Executable bothConnect = () -> {
            awaitOpen(client, "10.0.5.1:8052");
            awaitOpen(task, "replaced:80");
            assertThat(List.of(connectFrom(7002, client, "10.0.5.1:8052"), connectFrom(7002, task, "replaced:80")))
                    .containsOnly("connected");
        };
        bothConnect.execute();
        cluster.osmia("service", "update", "replaced", "--force");
        await("the first task has ended", () -> cluster.manager().tasks().stream()
                .anyMatch(
                        one -> one.getId().equals(first.getId()) && one.getStatus().getState() == TaskState.SHUTDOWN));
        bothConnect.execute();
    }

    @Test
    void servicesFindEachOtherAndEveryNodeAnswersForThem() throws Exception {
        cluster.osmia("network", "create", "--driver", "overlay", "backend");
        cluster.service("db", DB, "--network", "backend");
        cluster.service("web", WEB, "--network", "backend", "--publish", "8080:80", "--replicas", "3");
        cluster.service("echo", Perl.ECHO, "--network", "backend", "--publish", "5353:53/udp", "--replicas", "2");
        cluster.awaitRunning("db", 1);
        cluster.awaitRunning("web", 3);
        cluster.awaitRunning("echo", 2);
        assertThat(cluster.running("web")).extracting(Task::getNodeId).doesNotHaveDuplicates();
        Set<String> answering = new TreeSet<>();
        for (int host = 1; host <= NetworkIT.MACHINES; host++) {
            String published = hosts.address(host) + ":8080";
            // A task is RUNNING before its program listens, and before the other nodes have heard of it.
            await("every task answers at " + published, () -> {
                String answer = hosts.ask(hosts.client(), published);
                if (answer.contains("data for")) {
                    answering.add(answer.split(" ")[0]);
                }
                return answering.size() == 3;
            });
            answering.clear();
            for (int request = 0; request < 6; request++) {
                assertThat(hosts.ask(hosts.client(), published)).as(published).contains("data for");
            }
            String packets = hosts.address(host) + ":5353";
            await("a packet is answered at " + packets, () -> hosts.send(hosts.client(), packets).endsWith(" ping"));
        }
        assertThat(hosts.ask(1, "127.0.0.1:8080")).contains("data for");
    }

    @Test
    void aRangeOfPortsIsOpenAndAServiceWithoutTasksRefusesAtOnce() throws Exception {
        cluster.task("range", 1, Perl.GREETER, "--publish", "20000-29999:80");
        await("the last port answers", () -> !hosts.ask(hosts.client(), "10.0.5.2:29999").isEmpty());
        cluster.osmia("service", "update", "range", "--replicas", "0");
        await("the port refuses", () -> Perl.run(hosts.node(hosts.client()),
                "IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 5) or print $!", "10.0.5.2:20000")
                .contains("refused"));
        cluster.osmia("service", "rm", "range");
    }

    @Test
    void aTaskSeesTheClientThroughAnyNodeAndReachesItself() throws Exception {
        Task task = cluster.task("seeing", 2, Perl.GREETER, "--publish", "published=8050,target=80,preserve-source");
        for (int host = 1; host <= NetworkIT.MACHINES; host++) {
            String published = hosts.address(host) + ":8050";
            await("the client is seen through " + published,
                    () -> hosts.ask(hosts.client(), published).endsWith(" " + hosts.address(hosts.client())));
            assertThat(Perl.ask(inside(task), published)).startsWith(task.getId());
        }
        assertThat(hosts.ask(2, "127.0.0.1:8050")).startsWith(task.getId());
    }

    @Test
    void aPortInModeHostSurvivesTheNodeAndPassesToTheNextTask() throws Throwable {
        cluster.osmia("network", "create", "edge");
        Task task = cluster.task("proxy", 3, Perl.GREETER, "--network", "edge", "--publish",
                "published=80,target=80,mode=host",
                "--publish", "target=81,mode=host", "--stop-signal", "SIGKILL");
        String chosen = "10.0.5.3:" + task.getStatus().getPortStatus().getPorts(1).getPublishedPort();
        await("the task answers", () -> hosts.ask(hosts.client(), chosen).equals(task.getId() + " 10.0.0.2"));
        await("its other process listens", () -> !hosts.ask(hosts.client(), "10.0.5.3:80").isEmpty());
        assertThat(Perl.reachable(hosts.node(hosts.client()), "10.0.5.1:80", "10.0.5.3:80"))
                .containsExactly("10.0.5.3:80");
        cluster.whileStopped(3, () -> assertThat(hosts.ask(hosts.client(), chosen)).isNotEmpty());
        cluster.task("after-restart", 3, "sleep", "--network", "edge");
        assertThat(hosts.ask(hosts.client(), chosen)).startsWith(task.getId());
        cluster.osmia("service", "update", "proxy", "--force");
        await("the next task has the port",
                () -> hosts.ask(hosts.client(), "10.0.5.3:80").matches("(?!" + task.getId() + ").+"));
    }

    @Test
    void aTaskFailsWithTheReasonWhenAProgramOfTheMachineHasItsPort() throws Exception {
        cluster.osmia("network", "create", "clash");
        cluster.service("clashing", "sleep", "--network", "clash", "--publish", "published=53,target=80,mode=host",
                "--restart-condition", "none");
        await("the task has failed",
                () -> cluster.manager().tasks().stream()
                        .anyMatch(task -> task.getStatus().getState() == TaskState.FAILED
                                && task.getStatus().getErr().contains("port 53/tcp is in use")));
    }

    @Test
    void aPortWithAnAddressIsOpenThereAlone() throws Exception {
        hosts.dnsmasq(2, "--port=8063", "--bind-interfaces", "--listen-address=127.0.0.1");
        Task task = cluster.task("bound", 2, Perl.GREETER, "-p", "127.0.0.1:8060:80", "-p", "10.0.5.2/31:8061:80",
                "-p", "published=8062,target=80,mode=host", "-p", "published=8063,target=80,mode=host,address=10.0.5.2",
                "--label", ServiceSettings.PORT_ADDRESSES.key() + "=127.0.0.1");
        await("loopback answers", () -> hosts.ask(1, "127.0.0.1:8060").startsWith(task.getId()));
        await("the subnet answers", () -> hosts.ask(hosts.client(), "10.0.5.3:8061").startsWith(task.getId()));
        assertThat(hosts.ask(2, "127.0.0.1:8062")).startsWith(task.getId());

        // The client sends its packets for 127.0.0.1:8060 to the first machine.
        hosts.sh(hosts.client(), """
                nft 'table ip neighbour {
                  chain c_out { type filter hook postrouting priority 200; ip daddr 10.0.5.1 tcp dport 8060 ip daddr set 127.0.0.1; }
                  chain c_in { type filter hook prerouting priority -400; tcp sport 8060 ip saddr 127.0.0.1 ip saddr set 10.0.5.1; }
                }'
                """);
        assertThat(Perl.reachable(hosts.node(hosts.client()), "10.0.5.1:8060", "10.0.5.2:8060", "10.0.5.1:8061",
                "10.0.5.2:8062", "10.0.5.2:8063")).containsExactly("10.0.5.2:8063");

        cluster.osmia("service", "update", "bound", "--publish-rm", "8060:80", "--publish-add", "0.0.0.0:8060:80");
        await("the same task answers on all addresses",
                () -> hosts.ask(hosts.client(), "10.0.5.3:8060").startsWith(task.getId()));
        assertThat(cluster.manager().tasks()).filteredOn(one -> one.getServiceId().equals(task.getServiceId()))
                .hasSize(1);
    }
}
