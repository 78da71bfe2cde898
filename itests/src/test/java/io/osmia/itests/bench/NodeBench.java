package io.osmia.itests.bench;

import io.grpc.StatusRuntimeException;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Services;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.TaskState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;

/**
 * Benchmarks of a node, measured from another process, on a real disk: cold start with an existing state directory,
 * idle memory, one command, and the time until a service with one replica is RUNNING; then the cost of a restart
 * for each role. Prints medians.
 */
public final class NodeBench {

    private static final int STARTS = 7;
    private static final int COMMANDS = 15;
    private static final int CREATES = 40;

    private NodeBench() {}

    public static void main(String[] args) throws Exception {
        Path dir = Files.createTempDirectory(Files.createDirectories(Path.of("target", "bench").toAbsolutePath()), "");
        Figures.machine();
        try (Node node = new Node(dir.resolve("node"))) {
            node.start();
            Services.create(node, "there", 1, "sleep", "100000");
            node.terminate();
            coldStarts(node);
            Figures.print("idle memory, resident", Figures.residentMegabytes(node.process()), "MB");
            command(node, "service", "ls");
            command(node, "status");
            creates(node);
        }
        try (Cluster cluster = Cluster.in(dir.resolve("cluster"))) {
            restarts("manager", cluster.found("m"));
            restarts("worker", cluster.joinWorker("w"));
        }
    }

    private static void restarts(String role, Node node) throws Exception {
        List<Double> seconds = new ArrayList<>();
        List<Double> megabytes = new ArrayList<>();
        for (int i = 0; i < STARTS; i++) {
            node.terminate();
            int logged = node.logText().length();
            node.launch();
            Awaitility.await().atMost(Node.START_BOUND).pollInterval(Duration.ofMillis(20))
                    .until(() -> node.logText().indexOf("node: ready", logged) >= 0);
            seconds.add(Figures.processorSeconds(node));
            megabytes.add(Figures.privateMegabytes(node.process().toHandle()));
        }
        Figures.print(role + "'s restart until ready, processor", seconds, "s");
        Figures.print("  private memory", megabytes, "MB");
    }

    private static void coldStarts(Node node) throws Exception {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < STARTS; i++) {
            long begin = System.nanoTime();
            node.launch();
            while (!answers(node)) {
                if (!node.process().isAlive()) {
                    throw new IllegalStateException("node ended: " + node.logText());
                }
                LockSupport.parkNanos(1_000_000);
            }
            // Includes the running time of the command, because users wait for that too.
            Distribution.Result result = node.installedCli("node", "ls");
            if (result.code() != 0) {
                throw new IllegalStateException(result.err());
            }
            millis.add((System.nanoTime() - begin) / 1e6);
            if (i < STARTS - 1) {
                node.terminate();
            }
        }
        Figures.print("cold start until 'node ls' answers", millis, "ms");
    }

    private static boolean answers(Node node) {
        try {
            node.channel().resetConnectBackoff();
            node.control().listNodes(ListNodesRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    private static void command(Node node, String... words) throws Exception {
        List<Double> millis = new ArrayList<>();
        double before = Figures.childrenSeconds();
        for (int i = 0; i < COMMANDS; i++) {
            long begin = System.nanoTime();
            Distribution.Result result = node.installedCli(words);
            millis.add((System.nanoTime() - begin) / 1e6);
            if (result.code() != 0) {
                throw new IllegalStateException(result.err());
            }
        }
        Figures.print("command '" + String.join(" ", words) + "'", millis, "ms");
        Figures.print("  its processor time, mean", 1e3 * (Figures.childrenSeconds() - before) / COMMANDS, "ms");
    }

    private static void creates(Node node) {
        List<Double> removals = new ArrayList<>();
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < CREATES; i++) {
            long begin = System.nanoTime();
            String id = Services.create(node, "bench-" + i, 1, "sleep", "100000").getId();
            ListTasksRequest request = ListTasksRequest.newBuilder()
                    .setFilters(ListTasksRequest.Filters.newBuilder().addServiceIds(id))
                    .build();
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(2))
                    .pollDelay(Duration.ZERO)
                    .until(() -> node.control().listTasks(request).getTasksList().stream()
                            .anyMatch(task -> task.getStatus().getState() == TaskState.RUNNING));
            millis.add((System.nanoTime() - begin) / 1e6);
            begin = System.nanoTime();
            node.control().removeService(RemoveServiceRequest.newBuilder().setServiceId(id).build());
            Awaitility.await().pollInterval(Duration.ofMillis(2)).pollDelay(Duration.ZERO)
                    .until(() -> node.control().listTasks(request).getTasksCount() == 0);
            removals.add(Figures.millisSince(begin));
        }
        Figures.print("one replica, create until RUNNING", millis, "ms");
        Figures.print("  remove until its task is deleted", removals, "ms");
    }
}
