package io.osmia.itests.bench;

import io.osmia.itests.network.HostCluster;
import io.osmia.settings.ConditionRules;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;

/** The processor time of a node whose 100 tasks in a network have an HTTP probe every 2 s. */
public final class ProbeBench {

    private static final int TASKS = 100;
    private static final int SECONDS = 20;
    private static final int ROUNDS = Integer.getInteger("osmia.bench.rounds", 3);
    private static final String SERVER = "my $s = IO::Socket::INET->new(LocalPort => 80, Listen => 5) or die;"
            + " while (my $c = $s->accept) { sysread $c, $_, 999; print $c qq(HTTP/1.0 200 OK\\r\\n\\r\\nready) }";

    private ProbeBench() {}

    public static void main(String[] arguments) throws Exception {
        Path dir = Files.createTempDirectory(Files.createDirectories(Path.of("target", "bench").toAbsolutePath()), "");
        try (HostCluster cluster = new HostCluster(dir, 1)) {
            cluster.withoutDocker(1).withoutPodman(1).start(JoinTokens::getWorker);
            cluster.osmia("network", "create", "back");
            cluster.service("web", SERVER, "--replicas", "" + TASKS, "--network", "back", "--ready", "http://:80/");
            Awaitility.await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(2))
                    .until(() -> cluster.running("web").stream().filter(task -> ConditionRules.reported(task).isUp())
                            .count() == TASKS);
            List<Task> before = cluster.running("web");
            Thread.sleep(Duration.ofSeconds(SECONDS)); // warms the compiler up
            List<Double> whole = new ArrayList<>();
            List<Double> probing = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                double node = Figures.processorSeconds(cluster.on(1));
                double thread = probeSeconds(cluster.on(1).process());
                Thread.sleep(Duration.ofSeconds(SECONDS));
                whole.add((Figures.processorSeconds(cluster.on(1)) - node) * 100 / SECONDS);
                probing.add((probeSeconds(cluster.on(1).process()) - thread) * 100 / SECONDS);
            }
            Figures.machine();
            Figures.print("the whole node, which is also the manager", whole, "% of a core");
            Figures.print("its thread for probes", probing, "% of a core");
            Figures.print("tasks that were written meanwhile",
                    (double) cluster.running("web").stream().filter(task -> !before.contains(task)).count(), "");
        }
    }

    private static double probeSeconds(Process node) throws IOException {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + node.pid() + "/task"))) {
            for (Path thread : threads) {
                if (Files.readString(thread.resolve("comm")).startsWith("agent-p")) {
                    return Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]) / 1e9;
                }
            }
        }
        throw new IllegalStateException("the node has no thread for probes");
    }
}
