package io.osmia.itests.bench;

import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import java.nio.file.Path;

/** The processor time of joins for two new managers, with native TLS and with the JDK's. Short turns give both the same machine. */
final class JoinBench {

    private static final int ROUNDS = Integer.getInteger("osmia.bench.rounds", 4);
    private static final int JOINS = 100;
    private static final int TURN = 25;

    private JoinBench() {}

    static void run(Path dir) throws Exception {
        try (Cluster first = Cluster.in(dir.resolve("a")); Cluster second = Cluster.in(dir.resolve("b"))) {
            Node withNative = first.add("m").environment("OSMIA_NODE_OPTS", "-Dosmia.tls.native=always").start();
            Node withJdk = second.add("m").environment("OSMIA_NODE_OPTS", "-Dosmia.tls.native=never").start();
            try (SimulatedAgents ofNative = SimulatedAgents.of(first);
                    SimulatedAgents ofJdk = SimulatedAgents.of(second)) {
                double nativeBefore = Figures.processorSeconds(withNative);
                double jdkBefore = Figures.processorSeconds(withJdk);
                for (int round = 1; round <= ROUNDS; round++) {
                    for (int joined = 0; joined < JOINS; joined += TURN) {
                        ofNative.join(TURN);
                        ofJdk.join(TURN);
                    }
                    Figures.print(round * JOINS + " joins, native TLS",
                            Figures.processorSeconds(withNative) - nativeBefore, "s");
                    Figures.print(round * JOINS + " joins, TLS of the JDK",
                            Figures.processorSeconds(withJdk) - jdkBefore, "s");
                }
                ofNative.requireAlive();
                ofJdk.requireAlive();
            }
        }
    }
}
