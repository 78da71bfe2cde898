package io.osmia.itests.bench;

import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Services;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The processor time of a node with many idle processes: while nobody asks for their usage, and while their service has
 * autoscaling with the default period. The node is also the leader, so the second figure includes the decisions.
 */
public final class StatisticsBench {

    private static final int TASKS = Integer.getInteger("osmia.bench.processes", 1000);
    private static final Duration SPAN = Duration.ofSeconds(Integer.getInteger("osmia.bench.seconds", 120));

    private StatisticsBench() {}

    public static void main(String[] args) throws Exception {
        Path dir = Files.createTempDirectory(Files.createDirectories(Path.of("target", "bench").toAbsolutePath()), "");
        Figures.machine();
        try (Node node = new Node(dir.resolve("node"))) {
            node.start();
            Services.create(node, "many", TASKS, "sleep", "100000");
            node.awaitRunning(TASKS, Duration.ofMinutes(10));
            double idle = percentOfACore(node);
            Figures.print(TASKS + " tasks, nobody asks", idle, "% of a core");

            node.cli("service", "update", "many", "--autoscale", "min=" + TASKS + ",max=" + TASKS + ",cpu=70%");
            Figures.print("  added by autoscaling", percentOfACore(node) - idle, "% of a core");
            System.out.print(node.cli("service", "autoscaling", "many").out());
        }
        Figures.machine();
    }

    /** Measures the second of two spans; the first one is for the compiler. */
    private static double percentOfACore(Node node) throws Exception {
        Thread.sleep(SPAN);
        double before = Figures.processorSeconds(node);
        Thread.sleep(SPAN);
        return 100 * (Figures.processorSeconds(node) - before) / (double) SPAN.toSeconds();
    }
}
