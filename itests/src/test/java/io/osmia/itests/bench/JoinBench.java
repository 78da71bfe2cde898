package io.osmia.itests.bench;

import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The cost of joins for a new manager, with native TLS and with the JDK's, in turns. */
final class JoinBench {

    private static final int WAVE = 500;
    private static final int WAVES = 2;

    private JoinBench() {}

    static void run(Path dir) throws Exception {
        for (String setting : List.of("auto", "never", "never", "auto")) {
            try (Cluster cluster = Cluster.in(Files.createTempDirectory(dir, ""))) {
                Node manager = cluster.add("m").environment("OSMIA_NODE_OPTS", "-Dosmia.tls.native=" + setting).start();
                try (SimulatedAgents agents = SimulatedAgents.of(cluster)) {
                    for (int wave = 1; wave <= WAVES; wave++) {
                        Figures.cost("native TLS " + setting + ", a join of wave " + wave, manager, WAVE,
                                () -> agents.join(WAVE));
                    }
                    agents.requireAlive();
                }
            }
        }
    }
}
