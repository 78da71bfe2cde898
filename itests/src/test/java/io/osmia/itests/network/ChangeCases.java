package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static io.osmia.itests.network.HostCluster.inside;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Traffic while tasks are replaced and nodes restart. */
abstract class ChangeCases {

    private final HostCluster cluster;
    private final Hosts hosts;

    ChangeCases(HostCluster cluster) {
        this.cluster = cluster;
        this.hosts = cluster.hosts();
    }

    /** A Perl client that sends packets from one socket, and prints the name of each new server that answers. */
    private static final String KEEPS_SOCKET =
            "$| = 1; alarm 240; my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Proto => 'udp');"
                    + " $s->blocking(0); while (1) { $s->send('ping'); select(undef, undef, undef, 0.05); $s->recv(my $b, 500);"
                    + " print qq($1\\n) if $b =~ /(\\w+) ping/ && !$seen{$1}++ }";

    @Test
    void clientsThatKeepTheirSocketFollowTheService() throws Exception {
        cluster.osmia("network", "create", "logs");
        // These two clients send before the service exists, so their flows begin without a rule.
        List<Process> clients = new ArrayList<>(List.of(
                Perl.start(hosts.node(hosts.client()), KEEPS_SOCKET, "10.0.5.1:5140"),
                Perl.start(hosts.node(3), KEEPS_SOCKET, "127.0.0.1:5140")));
        try {
            String first =
                    cluster.task("syslog", 2, Perl.ECHO, "--network", "logs", "--publish", "5140:53/udp",
                            "--stop-signal", "SIGKILL").getId();
            clients.add(Perl.start(inside(cluster.task("logger", 3, "sleep", "--network", "logs")), KEEPS_SOCKET,
                    "syslog:53"));
            for (Process client : clients) {
                assertThat(client.inputReader().readLine()).isEqualTo(first);
            }
            cluster.osmia("service", "update", "syslog", "--force");
            for (Process client : clients) {
                assertThat(client.inputReader().readLine()).isNotNull().isNotEqualTo(first);
            }
        } finally {
            clients.forEach(Process::destroyForcibly);
        }
    }

    @Test
    void aTaskIsNotStoppedBeforeASlowNodeHasWithdrawnIt() throws Exception {
        Load.service(cluster, "patient-web", 8071, "node.hostname!=n3");
        Set<String> before = Load.ids(cluster, "patient-web");
        try (Load load = new Load(hosts, 1, "10.0.5.3:8071")) {
            cluster.on(3).freeze();
            try {
                cluster.osmia("service", "update", "patient-web", "--replicas", "1");
                await("a task is to stop", () -> cluster.running("patient-web").size() == 1);
                load.awaitSeconds(2);
            } finally {
                cluster.on(3).thaw();
            }
            await("it has stopped", () -> cluster.manager().tasks().stream()
                    .filter(task -> before.contains(task.getId()) && task.getStatus().getState() == TaskState.RUNNING)
                    .count() == 1);
            assertThat(load.end().failures()).isEmpty();
        }
    }

    @Test
    void aBlueGreenUpdateMovesTheTrafficOnlyAtThePromotionAndBackAtTheRollback() throws Exception {
        cluster.osmia("network", "create", "stage");
        Task blue = cluster.task("site", 2, Perl.GREETER, "--network", "stage", "--publish", "8072:80",
                "--update-order", "blue-green", "--stop-signal", "SIGKILL");
        try (Load load = new Load(hosts, 1, "10.0.5.3:8072")) {
            cluster.osmia("service", "update", "site", "--force");
            cluster.awaitUpdate("site", "waiting for promotion");
            String green = Load.ids(cluster, "site").stream().filter(id -> !id.equals(blue.getId())).findAny()
                    .orElseThrow();
            await("the preview answers", () -> Perl.ask(inside(blue), "preview.site:80").startsWith(green));
            assertThat(answering(blue)).containsExactly(blue.getId());

            cluster.osmia("service", "promote", "site");
            await("only green answers", () -> answering(blue).equals(Set.of(green)));
            assertThat(cluster.osmia("service", "ps", "site")).containsPattern(blue.getId() + ".* standby");

            cluster.osmia("service", "rollback", "site");
            await("only blue answers", () -> answering(blue).equals(Set.of(blue.getId())));
            assertThat(load.end().failures()).isEmpty();
        }
    }

    /** The tasks that answer several requests to the name of the service site, and to its published port. */
    private Set<String> answering(Task client) throws Exception {
        String program = "for (1 .. 6) { my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 5);"
                + " print $s && <$s> =~ /(\\w+)/ ? $1 : 'nobody', qq(\\n) }";
        return (Perl.run(inside(client), program, "site:80")
                + Perl.run(hosts.node(hosts.client()), program, "10.0.5.1:8072")).lines().collect(Collectors.toSet());
    }

    @Test
    void noRequestIsLostByAnUpdateNorByTheEndOfANode() throws Throwable {
        Load.service(cluster, "busy", 8070);
        try (Load load = new Load(hosts, 1, "10.0.5.1:8070", "10.0.5.2:8070", "10.0.5.3:8070")) {
            Load.update(cluster, "busy");
            int worker = cluster.running("busy").stream().mapToInt(cluster::hostOf).max().orElseThrow();
            cluster.whileStopped(worker, () -> load.awaitSeconds(1));
            load.awaitSeconds(1);
            Load.Result result = load.end();
            assertThat(result.failures()).isEmpty();
            assertThat(result.answers()).isGreaterThan(100);
        }
    }
}
