package io.osmia.itests.bench;

import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Services;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The memory, CPU time and disk space of a manager and a worker that share one CPU, and have the heap of a small machine. */
public final class FootprintBench {

    private static final int SERVICES = 20;
    private static final Duration IDLE = Duration.ofSeconds(30);

    private FootprintBench() {}

    public static void main(String[] args) throws Exception {
        Path dir = Files.createTempDirectory(Files.createDirectories(Path.of("target", "bench").toAbsolutePath()), "");
        Figures.machine();
        try (Cluster cluster = Cluster.in(dir)) {
            Node manager = start(cluster.add("manager"));
            Node worker = start(cluster.newcomer("worker", cluster.tokens().getWorker()));
            for (int i = 0; i < SERVICES; i++) {
                Services.createOnWorkers(manager, "service-" + i, 1, "sleep", "100000");
            }
            manager.awaitRunning(SERVICES, Node.SOON);
            manager.installedCli("status");
            Thread.sleep(IDLE);
            measure(worker);
            measure(manager);
        }
        Figures.print("installation", diskMegabytes(Distribution.HOME), "MiB");
    }

    private static Node start(Node node) throws Exception {
        node.by(List.of("taskset", "-c", "0")).environment("OSMIA_HEAP", "512m").launch();
        node.awaitLog("node: ready");
        Figures.print(node.stateDir().getFileName() + ": first start, processor", Figures.processorSeconds(node), "s");
        return node;
    }

    private static void measure(Node node) throws Exception {
        double before = Figures.processorSeconds(node);
        Thread.sleep(IDLE);
        Figures.print(node.stateDir().getFileName() + ": idle",
                100 * (Figures.processorSeconds(node) - before) / IDLE.toSeconds(), "%");
        Figures.print("  resident memory, peak", Figures.peakMegabytes(node.process()), "MiB");
        Figures.print("  private memory", Figures.privateMegabytes(node.process().toHandle()), "MiB");
        Figures.print("  state directory", diskMegabytes(node.stateDir()), "MiB");
    }

    private static double diskMegabytes(Path folder) throws Exception {
        return Double.parseDouble(
                Distribution.run(Map.of(), List.of("du", "-sm", folder.toString())).out().split("\t", 2)[0]);
    }
}
