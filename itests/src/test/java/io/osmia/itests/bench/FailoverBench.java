package io.osmia.itests.bench;

import io.grpc.StatusRuntimeException;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.SmallDisk;
import io.osmia.itests.network.DefaultManagers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** The time from a failure of the leader until a create call through another manager succeeds, on three machines. */
final class FailoverBench {

    private static final int KILLS = 10;
    private static final int OTHERS = 5;

    private FailoverBench() {}

    /** A failure of the leader, which lasts until the result is closed. */
    private interface Fault {
        AutoCloseable of(Node leader) throws Exception;
    }

    static void run(Path dir) throws Exception {
        try (SmallDisk disk = SmallDisk.make(Files.createDirectories(dir), 512 << 20);
                DefaultManagers cluster = new DefaultManagers(disk.root(), dir)) {
            cluster.start();
            Figures.print("kill -9 of the leader until a create",
                    rounds(cluster, KILLS, leader -> end(leader, Process::destroyForcibly)), "ms");
            Figures.print("planned stop of the leader until a create",
                    rounds(cluster, OTHERS, leader -> end(leader, Process::destroy)), "ms");
            Figures.print("loss of its machine until a create", rounds(cluster, OTHERS, cluster::unplug), "ms");
            Figures.print("freeze of its disk until a create", rounds(cluster, OTHERS, _ -> disk.freeze()), "ms");
        }
    }

    private static AutoCloseable end(Node leader, Consumer<Process> signal) {
        signal.accept(leader.process());
        return () -> {
            leader.process().waitFor();
            leader.launch();
        };
    }

    private static List<Double> rounds(DefaultManagers cluster, int count, Fault fault) throws Exception {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Node leader = cluster.leadByFounder();
            cluster.awaitManagers();
            List<Node> others =
                    cluster.running().stream().filter(node -> node != leader).toList();
            others.forEach(node -> Secrets.create(node.control()));
            long begin = System.nanoTime();
            try (AutoCloseable _ = fault.of(leader)) {
                awaitCreate(others);
                millis.add(Figures.millisSince(begin));
            }
            cluster.awaitManagers();
        }
        return millis;
    }

    private static void awaitCreate(List<Node> managers) throws InterruptedException {
        CountDownLatch created = new CountDownLatch(1);
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            managers.forEach(manager -> clients.execute(() -> {
                while (created.getCount() > 0) {
                    if (create(manager)) {
                        created.countDown();
                    }
                }
            }));
            if (!created.await(60, TimeUnit.SECONDS)) {
                throw new IllegalStateException("nothing could be created for a minute");
            }
            clients.shutdownNow();
        }
    }

    /** A manager without a leader either fails at once or waits for a new one. */
    private static boolean create(Node manager) {
        try {
            Secrets.create(manager.control().withDeadlineAfter(1, TimeUnit.SECONDS));
            return true;
        } catch (StatusRuntimeException e) {
            LockSupport.parkNanos(5_000_000);
            return false;
        }
    }
}
