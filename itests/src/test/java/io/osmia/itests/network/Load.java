package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import com.google.protobuf.util.Durations;
import io.osmia.itests.harness.Services;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Clients outside the cluster that connect to published ports at full speed, and a service for them. */
public final class Load implements AutoCloseable {

    /** A Perl client that prints a line for each failure, and once a second the number of answers in that second. */
    private static final String CLIENT = "$SIG{TERM} = sub { $end = 1 }; $| = 1; $t = time; while (!$end) {"
            + " my $s = IO::Socket::INET->new(PeerAddr => $ARGV[$i++ % @ARGV], Timeout => 10); my $a = $s && <$s>;"
            + " if ($a) { $ok++ } elsif (!$end) { print qq(failed: $!\\n) }"
            + " if ($end || time != $t) { print $ok + 0, qq(\\n); $ok = 0; $t = time } } print $ok + 0, qq(\\n)";

    public record Result(long answers, List<String> failures) {}

    private final List<Process> clients = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();

    /** Waits until each server answers, then starts the clients. */
    public Load(Hosts hosts, int count, String... servers) throws IOException {
        for (String server : servers) {
            await(server + " answers", () -> !hosts.ask(hosts.client(), server).isEmpty());
        }
        for (int i = 0; i < count; i++) {
            clients.add(Perl.start(hosts.node(hosts.client()), CLIENT, servers));
        }
        awaitSeconds(0);
    }

    /** Lets the clients work for at least so many whole seconds from now. */
    public void awaitSeconds(int seconds) throws IOException {
        BufferedReader first = clients.getFirst().inputReader();
        while (first.ready()) {
            lines.add(first.readLine());
        }
        for (int reports = 0; reports <= seconds; reports += lines.getLast().startsWith("failed") ? 0 : 1) {
            lines.add(first.readLine());
        }
    }

    public Result end() {
        clients.forEach(client -> client.toHandle().destroy()); // unlike Process.destroy, keeps the output open
        clients.forEach(client -> client.inputReader().lines().forEach(lines::add));
        return new Result(
                lines.stream().filter(line -> line.matches("\\d+")).mapToLong(Long::parseLong).sum(),
                lines.stream().filter(line -> !line.matches("\\d+")).toList());
    }

    /** Creates a service of two tasks, which count as running once they answer. */
    public static void service(HostCluster cluster, String name, int port, String... constraints) {
        ServiceSpec.Builder spec = Services.spec(name, 2, "perl", "-MIO::Socket", "-e", Perl.GREETER);
        spec.getEndpointBuilder().addPortsBuilder().setPublishedPort(port).setTargetPort(80);
        spec.getUpdateBuilder().setParallelism(1);
        spec.getTaskBuilder().getPlacementBuilder().addAllConstraints(List.of(constraints));
        spec.getTaskBuilder()
                .getContainerBuilder()
                .setStopSignal("SIGKILL")
                .getHealthcheckBuilder()
                .addAllTest(List.of("CMD", "perl", "-MIO::Socket", "-e",
                        "exit !IO::Socket::INET->new(PeerAddr => '127.0.0.1:80', Timeout => 1)"))
                .setStartPeriod(Durations.fromMinutes(2))
                .setStartInterval(Durations.fromMillis(200));
        cluster.manager().control().createService(CreateServiceRequest.newBuilder().setSpec(spec).build());
        cluster.awaitRunning(name, 2);
    }

    /** Replaces both tasks of a service that {@link #service} has created. */
    public static void update(HostCluster cluster, String name) throws IOException, InterruptedException {
        Set<String> before = ids(cluster, name);
        cluster.osmia("service", "update", name, "--force");
        await("all tasks are new",
                () -> cluster.running(name).size() == 2 && ids(cluster, name).stream().noneMatch(before::contains));
    }

    static Set<String> ids(HostCluster cluster, String service) {
        Set<String> ids = new TreeSet<>();
        cluster.running(service).forEach(task -> ids.add(task.getId()));
        return ids;
    }

    @Override
    public void close() {
        clients.forEach(Process::destroyForcibly);
    }
}
