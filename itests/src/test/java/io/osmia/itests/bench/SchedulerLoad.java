package io.osmia.itests.bench;

import com.google.protobuf.Message;
import io.osmia.model.ExecutorClaims;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The cluster of a case of {@link SchedulerBench}. It is the same in each run.
 *
 * @param services the tasks belong to so many services, in turn; a single service has a constraint that nine of ten nodes meet
 * @param complete whether the objects are as in a running cluster: with random ids, stored services, images, and nodes that
 *     describe their executors. Otherwise they have only a state and resources
 * @param binpack whether the cluster's strategy is {@code binpack}, and tasks are so large that they fill half of the nodes
 * @param full whether a task of a lower priority reserves all memory of each node, and each new task needs all of it
 */
record SchedulerLoad(int nodes, int tasks, int services, boolean complete, boolean binpack, boolean full) {
    private static final int ZONES = 10;
    private static final int IMAGES = 100;
    private static final int ID_LENGTH = 25;
    private static final long NODE_MEMORY = 1L << 40;

    SchedulerLoad(int nodes, int tasks, int services, boolean complete, boolean binpack) {
        this(nodes, tasks, services, complete, binpack, false);
    }

    /** Each task is a service of its own, which is the most work for a scheduler. */
    static SchedulerLoad ofSingleTasks(int nodes, int tasks) {
        return new SchedulerLoad(nodes, tasks, tasks, false, false);
    }

    SchedulerLoad completed() {
        return new SchedulerLoad(nodes, tasks, services, true, binpack);
    }

    SchedulerLoad packed() {
        return new SchedulerLoad(nodes, tasks, services, complete, true);
    }

    SchedulerLoad filled() {
        return new SchedulerLoad(nodes, tasks, services, true, binpack, true);
    }

    /** Stores all objects but the new tasks. */
    void addCluster(Store store, long term) {
        add(store, term, Table.NODES, nodes, this::node);
        if (complete || binpack) {
            add(store, term, Table.CLUSTERS, 1, this::cluster);
        }
        if (complete) {
            add(store, term, Table.SERVICES, services, this::service);
        }
        if (full) {
            Service.Builder batch = service(services).toBuilder();
            batch.getSpecBuilder().getAnnotationsBuilder().putLabels("osmia.priority", "-1");
            Service victims = batch.build();
            add(store, term, Table.SERVICES, 1, _ -> victims);
            add(store, term, Table.TASKS, nodes, number -> running(victims, number));
        }
    }

    private Task running(Service service, int node) {
        return Task.newBuilder().setId(id('t', tasks + node)).setNodeId(id('n', node)).setServiceId(service.getId())
                .setSlot(1L + node)
                .setSpec(service.getSpec().getTask()).setServiceAnnotations(service.getSpec().getAnnotations())
                .setDesiredState(TaskState.RUNNING).setStatus(TaskStatus.newBuilder().setState(TaskState.RUNNING))
                .build();
    }

    void addTasks(Store store, long term) {
        View cluster = store.view();
        add(store, term, Table.TASKS, tasks, number -> task(cluster, number));
    }

    private static <T extends Message> void add(Store store, long term, Table<T> table, int count,
            IntFunction<T> object) {
        List<Consumer<Tx>> steps = IntStream.range(0, count)
                .<Consumer<Tx>>mapToObj(number -> tx -> tx.create(table, object.apply(number)))
                .toList();
        for (StoreException refusal : store.batch(term, steps)) {
            if (refusal != null) {
                throw refusal;
            }
        }
    }

    private Cluster cluster(int number) {
        Cluster.Builder cluster = Cluster.newBuilder().setId(id('c', number));
        if (binpack) {
            cluster.getSpecBuilder().getAnnotationsBuilder().putLabels("osmia.strategy", "binpack");
        }
        return cluster.build();
    }

    private Node node(int number) {
        Node.Builder node = Node.newBuilder().setId(id('n', number));
        node.getSpecBuilder().getAnnotationsBuilder().putLabels("zone", "z" + number % ZONES);
        node.getStatusBuilder().setState(NodeStatus.State.READY);
        NodeDescription.Builder description = node.getDescriptionBuilder();
        description.getResourcesBuilder().setMemoryBytes(NODE_MEMORY);
        if (complete) {
            description.setHostname("node-" + number).getPlatformBuilder().setOs("linux").setArchitecture("x86_64");
            addExecutor(description.getEngineBuilder(), "docker", ExecutorClaims.ANY_IMAGE);
            addExecutor(description.getEngineBuilder(), "process", ExecutorClaims.HOST_IMAGE);
        }
        return node.build();
    }

    private static void addExecutor(EngineDescription.Builder engine, String kind, String image) {
        engine.putAllLabels(new ExecutorClaims(kind, true, Set.of(image), Set.of(kind), true).labels());
        engine.addPluginsBuilder().setType("Executor").setName(kind + "@1.0.0");
    }

    private Service service(int number) {
        Service.Builder service = Service.newBuilder().setId(id('s', number));
        service.getSpecBuilder().getAnnotationsBuilder().setName("service-" + number);
        service.getSpecBuilder().setTask(spec()).getTaskBuilder().getContainerBuilder()
                .setImage("registry.example/shop/part-" + number % IMAGES + ":1.0");
        return service.build();
    }

    private TaskSpec spec() {
        TaskSpec.Builder spec = TaskSpec.newBuilder();
        spec.getResourcesBuilder().getReservationsBuilder()
                .setMemoryBytes(binpack ? NODE_MEMORY * nodes / tasks / 2 : 1 << 20);
        if (full) {
            spec.getResourcesBuilder().getReservationsBuilder().setMemoryBytes(NODE_MEMORY);
        }
        if (services == 1) {
            spec.getPlacementBuilder().addConstraints("node.labels.zone != z0");
        }
        return spec.build();
    }

    private Task task(View cluster, int number) {
        Task.Builder task = Task.newBuilder().setId(id('t', number)).setDesiredState(TaskState.RUNNING);
        task.getSpecVersionBuilder().setIndex(1);
        task.getStatusBuilder().setState(TaskState.PENDING);
        String serviceId = id('s', number % services);
        Service service = cluster.get(Table.SERVICES, serviceId);
        if (service == null) {
            return task.setServiceId(serviceId).setSpec(spec()).build();
        }
        return task.setServiceId(service.getId())
                .setSlot(1L + number / services)
                .setSpec(service.getSpec().getTask())
                .setServiceAnnotations(service.getSpec().getAnnotations())
                .build();
    }

    private String id(char table, int number) {
        if (!complete) {
            return table + Integer.toString(10_000_000 + number);
        }
        StringBuilder id = new StringBuilder(ID_LENGTH);
        new SplittableRandom((long) table << Integer.SIZE | number)
                .ints(ID_LENGTH, 0, Character.MAX_RADIX)
                .forEach(digit -> id.append(Character.forDigit(digit, Character.MAX_RADIX)));
        return id.toString();
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,d x %,d", nodes, tasks) + (services == 1 ? ", one service" : "")
                + (complete ? ", complete" : "") + (binpack ? ", binpack" : "") + (full ? ", full nodes" : "");
    }
}
