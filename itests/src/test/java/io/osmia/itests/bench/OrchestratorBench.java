package io.osmia.itests.bench;

import io.osmia.orchestrator.internal.service.ReplicatedOrchestrator;
import io.osmia.scheduler.PlacementRules.Match;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.loop.Simulation;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Processor time that the orchestrator of replicated services costs a leader, with a store in memory. */
public final class OrchestratorBench {

    private static final int NODES = 100;
    private static final int ROUNDS = 15;
    private static final int UPDATED = 200;
    private static final long TERM = 1;

    private OrchestratorBench() {}

    public static void main(String[] arguments) {
        for (int tasks : new int[] {1_000, 10_000, 100_000}) {
            print("a service of " + tasks + " tasks is created", rounds(() -> creation(tasks)));
        }
        print("a service of 10000 tasks gets another label", rounds(OrchestratorBench::change));
        for (int tasks : new int[] {1_000, 100_000}) {
            print("an update replaces " + UPDATED + " of " + tasks + " tasks, one at a time",
                    rounds(() -> update(tasks)));
        }
        print("a new leader takes over 1000 services with 100 tasks each", rounds(OrchestratorBench::takeOver));
    }

    private interface Round {
        double milliseconds();
    }

    private static double[] rounds(Round round) {
        return IntStream.range(0, ROUNDS).mapToDouble(i -> round.milliseconds()).toArray();
    }

    private static void print(String what, double[] milliseconds) {
        Arrays.sort(milliseconds);
        System.out.printf(Locale.ROOT, "%s: %.1f ms%n", what, milliseconds[milliseconds.length / 2]);
    }

    /** The time to create the tasks of a new service, including the writes to the store. */
    private static double creation(int tasks) {
        Simulation simulation = new Simulation(Instant.EPOCH);
        orchestrate(simulation);
        service(simulation, "web", tasks);
        double took = settle(simulation);
        require(simulation, "web", tasks);
        return took;
    }

    private static double change() {
        Simulation simulation = running(1, 10_000);
        orchestrate(simulation);
        simulation.store().update(TERM, tx -> {
            Service.Builder service = tx.get(Table.SERVICES, "s0").toBuilder();
            service.setSpecVersion(service.getMeta().getVersion());
            service.getSpecBuilder().getAnnotationsBuilder().putLabels("team", "a");
            return tx.update(Table.SERVICES, service.build());
        });
        double took = settle(simulation);
        require(simulation, "s0", 10_000);
        return took;
    }

    /** The time of the steps after the first, which reads all slots. */
    private static double update(int tasks) {
        Simulation simulation = running(1, tasks);
        orchestrate(simulation);
        simulation.store().update(TERM, tx -> {
            Service.Builder service = tx.get(Table.SERVICES, "s0").toBuilder();
            service.getSpecVersionBuilder().setIndex(2);
            service.getSpecBuilder().getTaskBuilder().setForceUpdate(1);
            service.getSpecBuilder().getUpdateBuilder().setParallelism(1)
                    .setOrder(UpdateConfig.UpdateOrder.START_FIRST);
            return tx.update(Table.SERVICES, service.build());
        });
        simulation.settle();
        double took = 0;
        for (int slot = 1; slot <= UPDATED; slot++) {
            Task.Builder next = simulation.store().view().find(Table.TASKS, By.slot("s0", slot)).stream()
                    .filter(task -> task.getNodeId().isEmpty()).findFirst().orElseThrow().toBuilder();
            next.setNodeId("n0").getStatusBuilder().setState(TaskState.RUNNING);
            simulation.store().update(TERM, tx -> tx.update(Table.TASKS, next.build()));
            took += settle(simulation);
        }
        return took;
    }

    private static double takeOver() {
        Simulation simulation = running(1_000, 100);
        long begin = now();
        orchestrate(simulation);
        double took = (now() - begin) / 1e6;
        require(simulation, "s999", 100);
        return took;
    }

    private static void orchestrate(Simulation simulation) {
        simulation.add("replicated", new ReplicatedOrchestrator(
                simulation.ids(), (placement, node) -> Match.YES));
        simulation.settle();
    }

    private static double settle(Simulation simulation) {
        long begin = now();
        simulation.settle();
        return (now() - begin) / 1e6;
    }

    private static long now() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static void require(Simulation simulation, String service, int tasks) {
        simulation.advance(Duration.ofSeconds(10));
        int live = simulation.store().view().find(Table.TASKS, By.service(service)).size();
        if (live != tasks) {
            throw new IllegalStateException("%d tasks, not %d".formatted(live, tasks));
        }
    }

    private static void service(Simulation simulation, String id, int replicas) {
        Service.Builder service = Service.newBuilder().setId(id);
        service.getSpecVersionBuilder().setIndex(1);
        service.getSpecBuilder().getAnnotationsBuilder().setName(id);
        service.getSpecBuilder().getReplicatedBuilder().setReplicas(replicas);
        simulation.store().update(TERM, tx -> tx.create(Table.SERVICES, service.build()));
    }

    /** A simulated cluster in which all tasks of all services are running. */
    private static Simulation running(int services, int each) {
        Simulation simulation = new Simulation(Instant.EPOCH);
        List<Consumer<Tx>> nodes = IntStream.range(0, NODES).<Consumer<Tx>>mapToObj(i -> tx -> {
            Node.Builder node = Node.newBuilder().setId("n" + i);
            node.getStatusBuilder().setState(NodeStatus.State.READY);
            tx.create(Table.NODES, node.build());
        }).toList();
        simulation.store().batch(TERM, nodes);
        for (int i = 0; i < services; i++) {
            String id = "s" + i;
            service(simulation, id, each);
            simulation.store().batch(TERM, IntStream.rangeClosed(1, each)
                    .<Consumer<Tx>>mapToObj(slot -> tx -> tx.create(Table.TASKS, task(id, slot)))
                    .toList());
        }
        return simulation;
    }

    private static Task task(String service, int slot) {
        Task.Builder task = Task.newBuilder()
                .setId("%s-%06d".formatted(service, slot))
                .setServiceId(service)
                .setSlot(slot)
                .setNodeId("n" + slot % NODES)
                .setDesiredState(TaskState.RUNNING);
        task.getSpecVersionBuilder().setIndex(1);
        task.getStatusBuilder().setState(TaskState.RUNNING);
        return task.build();
    }
}
