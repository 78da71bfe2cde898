package io.osmia.itests.bench;

import io.osmia.control.admission.Policies;
import io.osmia.control.calls.StoreAccess;
import io.osmia.plans.internal.PlanChanges;
import io.osmia.plans.internal.Planner;
import io.osmia.scheduler.internal.DryRunPlugins;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Benchmark of plans, on a store in memory. The first round of each case warms up the JVM, and is printed apart. */
public final class PlanBench {
    private static final int ROUNDS = Integer.getInteger("osmia.bench.rounds", 5);
    private static final long TERM = 1;

    private final LocalStore store = new LocalStore(Instant::now);
    private final PlanChanges changes;

    private PlanBench(DryRunPlugins placement, int nodes, int services, int replicas) {
        changes = new PlanChanges(placement, PlanBench::unused, PlanBench::unused, Policies.NONE, false);
        new SchedulerLoad(nodes, 0, 0, true, false).addCluster(store, TERM);
        List<Node> all = store.view().find(Table.NODES, By.ALL);
        for (int number = 0; number < services; number++) {
            Service service = addService("s" + number, replicas);
            int first = number * replicas;
            store.batch(TERM, IntStream.range(0, replicas).<Consumer<Tx>>mapToObj(
                    index -> tx -> tx.create(Table.TASKS, task(service, index + 1, all.get((first + index) % nodes))))
                    .toList());
        }
    }

    public static void main(String[] arguments) throws Exception {
        Figures.machine();
        try (DryRunPlugins placement = DryRunPlugins.of(Instant::now, SchedulerBench.PLUGINS::plugins, Map::of)) {
            PlanBench large = new PlanBench(placement, 1_000, 100, 1_000);
            large.measure("update of 1,000 tasks one by one, 1,000 nodes, 100,000 tasks", large.update(1));
            large.measure("the same, 100 at a time", large.update(100));
            large.measureWrites(large.update(1));
            new PlanBench(placement, 100, 100, 100).measure("any one down, 100 nodes, 10,000 tasks",
                    GetPlanRequest.newBuilder().setAnyOneDown(true).build());
        }
    }

    private static <T> T unused(StoreAccess fork) {
        throw new IllegalStateException("the benchmark changes services only");
    }

    private Service addService(String name, int replicas) {
        Service.Builder service = Service.newBuilder().setId(name);
        service.getSpecVersionBuilder();
        service.getSpecBuilder().getAnnotationsBuilder().setName(name);
        service.getSpecBuilder().getReplicatedBuilder().setReplicas(replicas);
        service.getSpecBuilder().getTaskBuilder().getContainerBuilder().setImage("web:1");
        return store.update(TERM, tx -> tx.create(Table.SERVICES, service.build()));
    }

    private static Task task(Service service, int slot, Node node) {
        return Task.newBuilder().setId(UUID.randomUUID().toString()).setServiceId(service.getId()).setSlot(slot)
                .setNodeId(node.getId())
                .setSpec(service.getSpec().getTask()).setSpecVersion(service.getSpecVersion())
                .setServiceAnnotations(service.getSpec().getAnnotations())
                .setDesiredState(TaskState.RUNNING).setStatus(TaskStatus.newBuilder().setState(TaskState.RUNNING))
                .build();
    }

    private GetPlanRequest update(int parallelism) {
        Service service = store.view().find(Table.SERVICES, By.ALL).getFirst();
        ServiceSpec.Builder spec = service.getSpec().toBuilder();
        spec.getTaskBuilder().getContainerBuilder().setImage("web:2");
        spec.getUpdateBuilder().setParallelism(parallelism);
        return GetPlanRequest.newBuilder()
                .addChanges(PlanChange.newBuilder().setUpdateService(UpdateServiceRequest.newBuilder()
                        .setServiceId(service.getId()).setServiceVersion(service.getMeta().getVersion()).setSpec(spec)))
                .build();
    }

    private void measure(String what, GetPlanRequest request) {
        Figures.print(what + ", first", millis(request), "ms");
        Figures.print(what, IntStream.range(0, ROUNDS).mapToObj(round -> millis(request)).toList(), "ms");
    }

    private double millis(GetPlanRequest request) {
        long begin = System.nanoTime();
        GetPlanResponse plan = new Planner(changes, () -> {}).plan(store.view(), Instant.now(), request);
        double millis = Figures.millisSince(begin);
        if (plan.getOutcome() == GetPlanResponse.Outcome.WOULD_NOT_CONVERGE
                || (!request.getAnyOneDown() && plan.getServices(0).getReplaced() != plan.getServices(0).getWanted())) {
            throw new IllegalStateException("the plan is not as expected: " + plan.getOutcome());
        }
        return millis;
    }

    /** A plan shares no lock with writers, so it delays them only by the pauses of the garbage collector. */
    private void measureWrites(GetPlanRequest request) throws InterruptedException {
        Thread planner = Thread.ofPlatform().start(() -> millis(request));
        double longest = 0;
        while (planner.isAlive()) {
            long begin = System.nanoTime();
            store.update(TERM, tx -> tx.update(Table.CLUSTERS, tx.find(Table.CLUSTERS, By.ALL).getFirst()));
            planner.join(1);
            longest = Math.max(longest, Figures.millisSince(begin) - 1);
        }
        Figures.print("longest delay of a writer during a plan", longest, "ms");
    }
}
