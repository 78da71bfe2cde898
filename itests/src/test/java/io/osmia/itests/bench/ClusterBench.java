package io.osmia.itests.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Benchmarks of a cluster. The managers are separate processes on loopback, with fsync on a real disk. Each part uses a
 * new cluster; the arguments select parts, and without arguments all are run.
 */
public final class ClusterBench {

    private static final List<String> PARTS = List.of("failover", "dead-worker");

    private ClusterBench() {}

    public static void main(String[] arguments) throws Exception {
        Path base = Files.createDirectories(Path.of("target", "bench").toAbsolutePath());
        Figures.machine();
        for (String part : arguments.length == 0 ? PARTS : List.of(arguments)) {
            Path dir = Files.createTempDirectory(base, "");
            switch (part) {

                case "failover" -> FailoverBench.run(dir);
                case "dead-worker" -> DeadWorkerBench.run(dir);
                default -> throw new IllegalArgumentException("no part " + part + "; there are " + PARTS);
            }
        }
    }
}
