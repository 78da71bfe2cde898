package io.osmia.itests.bench;

import static io.osmia.itests.secrets.SecretNodes.provide;
import static io.osmia.itests.secrets.SecretNodes.run;
import static io.osmia.itests.secrets.SecretNodes.write;
import io.osmia.itests.harness.Node;
import io.osmia.itests.secrets.SecretNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;

/** The time from a provider's new value until the files of many isolated processes on one node have it. Each gets a signal. */
public final class RenewalBench {

    private static final int TASKS = Integer.getInteger("osmia.bench.processes", 1000);

    private RenewalBench() {}

    public static void main(String[] args) throws Exception {
        Path dir = Files.createTempDirectory(Files.createDirectories(Path.of("target", "bench").toAbsolutePath()), "");
        Figures.machine();
        SecretNodes.configure(dir.resolve("n"), "isolated", dir.resolve("none"), dir.resolve("none"));
        try (Node node = new Node(dir.resolve("n"))) {
            Path value = Files.writeString(dir.resolve("db"), "first");
            provide(node.start(), value);
            run(node, "service create --name many --secret db --on-secret-renewal WINCH --stop-signal KILL --replicas "
                    + TASKS + " osmia/host sleep 100000");
            node.awaitRunning(TASKS, Duration.ofMinutes(10));
            List<Path> files = node.running().stream()
                    .map(task -> Path.of("/run/osmia/files", task.getId(), "secrets/db")).toList();
            List<Double> millis = new ArrayList<>();
            double before = Figures.processorSeconds(node);
            for (int round = 0; round < 5; round++) {
                long begin = System.nanoTime();
                write(value, "value " + round);
                for (Path file : files) {
                    while (!Files.readString(file).equals("value " + round)) {
                        Thread.sleep(5);
                    }
                }
                millis.add(Figures.millisSince(begin));
            }
            Figures.print("a renewed secret in " + files.size() + " tasks", millis, "ms");
            Figures.print("  the node's processor time, mean",
                    1e3 * (Figures.processorSeconds(node) - before) / millis.size(), "ms");
            run(node, "service rm many");
            Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> files.stream().noneMatch(Files::exists));
        }
    }
}
