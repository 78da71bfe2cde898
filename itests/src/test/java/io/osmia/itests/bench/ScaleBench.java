package io.osmia.itests.bench;

import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Jcmd;
import io.osmia.itests.harness.Node;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/**
 * Large clusters of simulated workers. The part {@code sizes} grows one manager's cluster in steps, and prints the cost of each
 * step per worker and task, so that costs that grow with the cluster show. The parts {@code restart} and {@code leader} take
 * the leader away, and {@code replicas} creates one large service.
 */
public final class ScaleBench {

    private static final List<String> PARTS = List.of("sizes", "replicas", "restart", "leader");
    private static final int WORKERS = Integer.getInteger("osmia.bench.agents", 10_000);
    private static final String HEAP = System.getProperty("osmia.bench.heap", "2g");
    private static final int TASKS_PER_WORKER = 30;
    private static final int REPLICAS = 1_000;
    private static final int MANY = 100_000;
    private static final Duration IDLE = Duration.ofSeconds(20);
    /** Longer than the time for which a new leader declares no node DOWN after a return. */
    private static final Duration AFTER_RETURN = Duration.ofSeconds(40);

    private ScaleBench() {}

    public static void main(String[] arguments) throws Exception {
        Path base = Files.createDirectories(Path.of("target", "bench").toAbsolutePath());
        Figures.machine();
        for (String part : arguments.length == 0 ? PARTS : List.of(arguments)) {
            try (Cluster cluster = Cluster.in(Files.createTempDirectory(base, ""))) {
                Node first = cluster.add("m1").environment("OSMIA_HEAP", HEAP).start();
                switch (part) {
                    case "sizes" -> sizes(cluster, first);
                    case "replicas" -> replicas(cluster, first);
                    case "restart" -> restart(cluster, first);
                    case "leader" -> leader(cluster);
                    default -> throw new IllegalArgumentException("no part " + part + "; there are " + PARTS);
                }
            }
        }
    }

    private static void sizes(Cluster cluster, Node manager) throws Exception {
        try (SimulatedAgents agents = SimulatedAgents.of(cluster)) {
            int before = 0;
            for (int workers : List.of(WORKERS / 10, WORKERS / 2, WORKERS)) {
                System.out.println(workers + " workers, " + workers * TASKS_PER_WORKER + " tasks");
                grow(manager, agents, workers - before);
                before = workers;
                Figures.cost("  replace 1,000 tasks", manager, 1, () -> replace(manager));
                Figures.cost("  list the nodes", manager, 1, () -> nodes(manager));
                double used = Figures.processorSeconds(manager);
                LockSupport.parkNanos(IDLE.toNanos());
                used = Figures.processorSeconds(manager) - used;
                Figures.print("  idle", 100 * used / IDLE.toSeconds(), "% of a core");
                Figures.print("  resident", Figures.residentMegabytes(manager.process()), "MB");
                Figures.print("  heap in use", Jcmd.liveBytes(manager.process()) / 1048576.0, "MB");
                agents.requireAlive();
            }
        }
    }

    private static void grow(Node manager, SimulatedAgents agents, int workers) throws Exception {
        Figures.cost("  join a worker", manager, workers, () -> agents.join(workers));
        int services = workers * TASKS_PER_WORKER / REPLICAS;
        Figures.cost("  run 1,000 more tasks", manager, services, () -> {
            for (int i = 0; i < services; i++) {
                Replicas.running(manager::control, "service-" + workers + "-" + i, REPLICAS);
            }
        });
    }

    private static void replace(Node manager) {
        Replicas service = Replicas.running(manager::control, "replaced", REPLICAS);
        service.replace(REPLICAS / 10);
        service.remove();
    }

    private static void replicas(Cluster cluster, Node manager) throws Exception {
        try (SimulatedAgents agents = SimulatedAgents.of(cluster)) {
            agents.join(WORKERS / 100);
            for (int round = 0; round < 4; round++) {
                String name = "many-" + round;
                CountDownLatch arrived = agents.expectAssigned(MANY);
                Figures.cost(MANY + " replicas ASSIGNED, beside " + round * MANY, manager, 1, () -> {
                    Replicas.create(manager::control, name, MANY);
                    arrived.await();
                });
            }
            agents.requireAlive();
        }
    }

    private static void restart(Cluster cluster, Node manager) throws Exception {
        try (SimulatedAgents agents = SimulatedAgents.of(cluster)) {
            populate(manager, agents, WORKERS / 2);
            outage(cluster, agents, WORKERS / 2, () -> {
                manager.kill();
                manager.launch();
            });
        }
    }

    private static void leader(Cluster cluster) throws Exception {
        for (String name : List.of("m2", "m3")) {
            cluster.newcomer(name, cluster.tokens().getManager()).environment("OSMIA_HEAP", HEAP)
                    .start(cluster::awaitManager);
        }
        try (SimulatedAgents agents = SimulatedAgents.of(cluster)) {
            int workers = WORKERS / 2;
            populate(cluster.leader(), agents, workers);
            agents.renewSpares();
            LockSupport.parkNanos(IDLE.toNanos());
            // Like a pulled cable, a frozen process neither answers nor closes a connection.
            outage(cluster, agents, workers, cluster.leader()::freeze);
        }
    }

    private static void populate(Node leader, SimulatedAgents agents, int workers) throws Exception {
        long begin = System.nanoTime();
        Figures.cost("join a worker", leader, workers, () -> agents.join(workers));
        Figures.cost("run a task on each", leader, 1,
                () -> Replicas.running(leader::control, "everywhere", workers));
        Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> agents.returnedSince(begin) == workers);
    }

    private static void outage(Cluster cluster, SimulatedAgents agents, int workers, Figures.Work fault)
            throws Exception {
        Node former = cluster.leader();
        Set<String> tasks = taskIds(former);
        Figures.print("  failed sessions before the fault", agents.failures(), "");
        Figures.print("  tasks replaced before the fault", tasks.size() - workers, "");
        long begin = System.nanoTime();
        fault.run();
        for (int returned : List.of(1, workers / 2, workers)) {
            Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> agents.returnedSince(begin) >= returned);
            Figures.print("  new sessions: " + returned, Figures.millisSince(begin) / 1e3, "s");
        }
        LockSupport.parkNanos(AFTER_RETURN.toNanos());
        if (cluster.nodes().size() > 1) {
            former.kill();
        }
        Figures.print("  workers that are READY", agents.ready(nodes(cluster.leader())), "");
        Figures.print("  tasks that were replaced",
                taskIds(cluster.leader()).stream().filter(id -> !tasks.contains(id)).count(), "");
    }

    private static Set<String> taskIds(Node manager) {
        return manager.control().withMaxInboundMessageSize(Integer.MAX_VALUE)
                .listTasks(ListTasksRequest.getDefaultInstance())
                .getTasksList().stream().map(Task::getId).collect(Collectors.toSet());
    }

    private static List<io.osmia.wire.swarmkit.Node> nodes(Node manager) {
        return manager.control()
                .withMaxInboundMessageSize(Integer.MAX_VALUE)
                .listNodes(ListNodesRequest.getDefaultInstance())
                .getNodesList();
    }
}
