package io.osmia.itests.bench;

import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.wire.swarmkit.RemoveSecretRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The later cost of the launcher's compiler settings, which are chosen for the start. Two managers get the same load in turns,
 * one with these settings and one with Java's defaults; their processor time is printed for each ten minutes.
 */
public final class CompilerBench {

    private static final int WINDOWS = Integer.getInteger("osmia.bench.minutes", 60) / 10;
    private static final int ROUNDS_PER_WINDOW = 40;
    private static final Duration ROUND = Duration.ofSeconds(15);
    private static final int AGENTS = 100;
    private static final int TASKS = 300;
    private static final int SECRETS = 100;
    private static final String JAVA_DEFAULTS =
            "-XX:Tier3InvocationThreshold=200 -XX:Tier3MinInvocationThreshold=100 -XX:Tier3CompileThreshold=2000";

    private CompilerBench() {}

    public static void main(String[] arguments) throws Exception {
        Path dir = Files.createTempDirectory(Files.createDirectories(Path.of("target", "bench").toAbsolutePath()), "");
        Figures.machine();
        try (Cluster own = Cluster.in(dir.resolve("own")); Cluster plain = Cluster.in(dir.resolve("plain"))) {
            Node launcher = own.found("m");
            Node defaults = plain.add("m").environment("OSMIA_NODE_OPTS", JAVA_DEFAULTS).start();
            try (SimulatedAgents first = SimulatedAgents.of(own); SimulatedAgents second = SimulatedAgents.of(plain)) {
                first.join(AGENTS);
                second.join(AGENTS);
                for (int window = 1; window <= WINDOWS; window++) {
                    measure(window, launcher, defaults);
                }
                first.requireAlive();
                second.requireAlive();
            }
        }
    }

    private static void measure(int window, Node launcher, Node defaults) throws IOException {
        double launcherBefore = Figures.processorSeconds(launcher);
        double defaultsBefore = Figures.processorSeconds(defaults);
        long begin = System.nanoTime();
        for (int round = 1; round <= ROUNDS_PER_WINDOW; round++) {
            (round % 2 == 0 ? List.of(launcher, defaults) : List.of(defaults, launcher)).forEach(CompilerBench::load);
            LockSupport.parkNanos(begin + round * ROUND.toNanos() - System.nanoTime());
        }
        String until = "until minute " + 10 * window;
        Figures.print(until + ", launcher's settings", Figures.processorSeconds(launcher) - launcherBefore, "s");
        Figures.print(until + ", Java's defaults", Figures.processorSeconds(defaults) - defaultsBefore, "s");
        Figures.print("  resident, launcher's settings", Figures.residentMegabytes(launcher.process()), "MB");
    }

    private static void load(Node manager) {
        for (int i = 0; i < SECRETS; i++) {
            String id = Secrets.create(manager.control());
            manager.control().removeSecret(RemoveSecretRequest.newBuilder().setSecretId(id).build());
        }
        Replicas service = Replicas.running(manager::control, "load", TASKS);
        service.replace(TASKS / 5);
        service.remove();
    }
}
