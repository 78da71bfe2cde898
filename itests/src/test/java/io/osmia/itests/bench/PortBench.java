package io.osmia.itests.bench;

import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.JoinTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Throughput and new connections from outside to a published port, through a node to a task on another one: IPv6 beside IPv4, and IPv4
 * beside the release in {@code osmia.released}. All clusters run at once and are measured in turn, so that a change of the machine's
 * speed hits all alike.
 */
public final class PortBench {

    private static final int ROUNDS = Integer.getInteger("osmia.bench.rounds", 5);

    /** The figures of one way to the task. */
    private record Way(String name, List<String> client, String address, List<Double> gigabits,
            List<Double> connections) {

        Way(String name, HostCluster cluster, String address) {
            this(name, cluster.hosts().node(cluster.hosts().client()), address, new ArrayList<>(), new ArrayList<>());
        }

        /** The first round is a warm-up. */
        void measure(int round) throws IOException {
            double throughput = NetworkBench.number(client, anyFamily(NetworkBench.FLOOD), address + ":9000");
            double rate = NetworkBench.number(client, anyFamily(NetworkBench.KNOCK), address + ":9001");
            if (round > 0) {
                gigabits.add(throughput);
                connections.add(rate);
            }
        }

        void printBeside(Way other) {
            for (Way way : List.of(other, this)) {
                Figures.print("throughput, " + way.name, way.gigabits, "Gbit/s");
                Figures.print("new connections, " + way.name, way.connections, "/s");
            }
            NetworkBench.ratio("throughput", gigabits, other.gigabits);
            NetworkBench.ratio("new connections", connections, other.connections);
        }
    }

    private PortBench() {}

    public static void main(String[] arguments) throws Exception {
        Figures.machine();
        try (HostCluster current = machines()) {
            serve(current);
            String released = System.getProperty("osmia.released");
            if (released != null) {
                try (HostCluster former = machines().of(Path.of(released))) {
                    serve(former);
                    compare(new Way("this build", current, "10.0.5.1"), new Way("the release", former, "10.0.5.1"));
                }
            }
            current.hosts().addIpv6();
            current.osmia("cluster", "update", "--publish-ipv6");
            compare(new Way("IPv6", current, "[2001:db8::1]"), new Way("IPv4", current, "10.0.5.1"));
        }
        Figures.machine();
    }

    private static HostCluster machines() throws Exception {
        Path dir = Files.createTempDirectory(Files.createDirectories(Path.of("target", "bench").toAbsolutePath()), "");
        return new HostCluster(dir, 2).withoutDocker(1).withoutDocker(2).withoutPodman(1, 2);
    }

    private static void serve(HostCluster cluster) throws Exception {
        cluster.start(JoinTokens::getWorker);
        cluster.service("server", "if (fork) {" + NetworkBench.SINK.replace("$ARGV[0]", "9000") + "} "
                + NetworkBench.GREETER.replace("$ARGV[0]", "9001"),
                "--publish", "9000-9001:9000-9001", "--constraint", "node.hostname==n2", "--stop-signal", "SIGKILL");
        cluster.awaitRunning("server", 1);
    }

    private static void compare(Way way, Way other) throws IOException {
        String greeting = anyFamily(
                "my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 1); print $s && sysread($s, $b, 1) ? 1 : 0");
        for (Way each : List.of(way, other)) {
            HostCluster.await("the port is open",
                    () -> NetworkBench.number(each.client(), greeting, each.address() + ":9001") > 0);
        }
        for (int round = 0; round <= ROUNDS; round++) {
            way.measure(round);
            other.measure(round);
        }
        way.printBeside(other);
    }

    private static String anyFamily(String client) {
        return "use IO::Socket::IP; " + client.replace("INET->new(", "IP->new(GetAddrInfoFlags => 0, ");
    }
}
