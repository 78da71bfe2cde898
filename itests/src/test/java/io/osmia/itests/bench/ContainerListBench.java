package io.osmia.itests.bench;

import com.google.common.hash.Hashing;
import io.grpc.stub.StreamObserver;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.model.ContainerTasks;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ContainerOrders;
import io.osmia.wire.osmia.ContainerReport;
import io.osmia.wire.osmia.ContainersGrpc;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;

/** {@code docker ps} with the containers of many simulated nodes. The leader first restores them from the nodes' reports. */
public final class ContainerListBench {

    private static final int NODES = Integer.getInteger("osmia.bench.agents", 100);
    private static final int ON_EACH = Integer.getInteger("osmia.bench.containers", 100);
    private static final int ROUNDS = Integer.getInteger("osmia.bench.rounds", 9);

    private static final String NETWORKS = """
            {"bridge":{"IPAMConfig":null,"Links":null,"Aliases":null,"NetworkID":"%1$s","EndpointID":"%1$s",\
            "Gateway":"172.17.0.1","IPAddress":"172.17.0.2","IPPrefixLen":16,"MacAddress":"02:42:ac:11:00:02"}}""";

    private ContainerListBench() {}

    public static void main(String[] args) throws Exception {
        Path dir = Files.createTempDirectory(Path.of("/var/tmp"), "osmia");
        Figures.machine();
        try (Cluster cluster = Cluster.in(dir)) {
            Node manager = cluster.found("m1");
            DockerHost docker = DockerHost.of(manager);
            try (SimulatedAgents agents = SimulatedAgents.of(cluster)) {
                agents.join(NODES);
                long begin = System.nanoTime();
                List<StreamObserver<ContainerReport>> calls = agents.<ContainerReport, ContainerOrders>call(
                        (channel, orders) -> ContainersGrpc.newStub(channel).report(orders));
                for (int node = 0; node < NODES; node++) {
                    calls.get(node).onNext(report(node));
                }
                awaitCount(docker, "running", NODES * ON_EACH);
                Figures.print(NODES * ON_EACH + " containers restored", Figures.millisSince(begin), "ms");
                measure(docker, "");
                calls.getFirst().onError(new IOException("the node goes away"));
                awaitCount(docker, "unreachable", ON_EACH);
                measure(docker, ", one node away");
            }
        } finally {
            new ProcessBuilder("rm", "-rf", dir.toString()).inheritIO().start().waitFor();
        }
        Figures.machine();
    }

    private static ContainerReport report(int node) {
        ContainerReport.Builder report = ContainerReport.newBuilder().setComplete(true);
        String backup = ContainerTasks
                .backup(ContainerTasks.with(Task.getDefaultInstance(), record -> record.setImage("app:1")));
        for (int number = node * ON_EACH; number < (node + 1) * ON_EACH; number++) {
            String id = Hashing.sha256().hashInt(number).toString();
            report.addChangedBuilder().setId(id).setName("app-" + number).setImage("app:1").setImageId("sha256:" + id)
                    .setCommand("serve --port 80").setState("running").setNetworksJson(NETWORKS.formatted(id))
                    .setCreatedAt(Times.of(Instant.now())).setStartedAt(Times.of(Instant.now()))
                    .putLabels("tier", "web")
                    .putLabels(ContainerTasks.TASK_LABEL, id.substring(0, 25))
                    .putLabels(ContainerTasks.BACKUP_LABEL, backup)
                    .addPortsBuilder().setProtocol("tcp").setTarget(80);
        }
        return report.build();
    }

    private static void awaitCount(DockerHost docker, String state, int count) {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofMillis(500))
                .until(() -> docker.sh("docker ps -q --filter status=" + state).lines().count() == count);
    }

    /** The first round is not counted. */
    private static void measure(DockerHost docker, String when) throws Exception {
        List<Double> request = new ArrayList<>();
        List<Double> command = new ArrayList<>();
        for (int round = 0; round <= ROUNDS; round++) {
            long begin = System.nanoTime();
            try (InputStream list = docker.open("GET", "/containers/json", new byte[0])) {
                list.transferTo(OutputStream.nullOutputStream());
            }
            request.add(Figures.millisSince(begin));
            begin = System.nanoTime();
            docker.sh("docker ps > /dev/null");
            command.add(Figures.millisSince(begin));
        }
        Figures.print("GET /containers/json" + when, request.subList(1, request.size()), "ms");
        Figures.print("docker ps" + when, command.subList(1, command.size()), "ms");
    }
}
