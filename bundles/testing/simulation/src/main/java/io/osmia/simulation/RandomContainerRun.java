package io.osmia.simulation;

import io.osmia.containers.internal.tasks.ContainerSync;
import io.osmia.model.ContainerTasks;
import io.osmia.model.ExecutorClaims;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.osmia.CreateContainerRequest;
import io.osmia.wire.osmia.EngineContainer;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The same as {@link RandomRun} for containers of {@code docker run}, which compete with a service for memory and a port.
 * In every third run the store also loses containers, as by a restore from an old backup.
 */
final class RandomContainerRun extends SeededRun {

    private static final List<String> NAMES = List.of("one", "two", "three", "four", "five", "six");

    private static final String NETWORK = "back";

    private final boolean forgetful;
    private final SortedMap<String, Engine> engines = new TreeMap<>();

    /** By their first task, the containers that a user has started and not removed. */
    private final SortedMap<String, Task> started = new TreeMap<>();

    private int joined;

    RandomContainerRun(long seed) {
        super(seed);
        forgetful = seed % 3 == 0;
    }

    @Override
    void play() {
        cluster.haveContainers();
        FaultInjector.NODES.forEach(this::join);
        users.network(NETWORK, false);
        users.create("web", "memory=1g", "port=80", "replicas=2");
        cluster.run(Duration.ofSeconds(3));
        injector.begin();
        steps(25 + chance.below(30), 5, Duration.ofSeconds(60));
        engines.values().forEach(engine -> engine.refuse(false));
        injector.end();
        ContainerInvariants.atRest(cluster.view(), engines);
        started.forEach(this::survives);
        ContainerInvariants.tasks(cluster.view()).forEach(task -> Rules.require(!ContainerTasks.lacksAddress(task),
                "a container has an address in each of its networks", task.getId()));
        long version = cluster.view().version();
        cluster.run(Duration.ofSeconds(40));
        Rules.require(cluster.view().version() == version, "a cluster at rest writes nothing",
                cluster.view().version());
    }

    private void join(String node) {
        Machine machine = cluster.machine(node);
        machine.describe(description -> {
            description.getEngineBuilder().putLabels(ContainerTasks.ENGINE_LABEL, "docker")
                    .putLabels("osmia.executor.docker.images", ExecutorClaims.ANY_IMAGE)
                    .putLabels("osmia.executor.docker.networks", "true")
                    .addPluginsBuilder().setType("Executor").setName("docker@1");
            return Settings.set(description, List.of("memory=3g"));
        });
        users.join(node);
        engines.put(node, new Engine(cluster, machine, (task, containers) -> {
            List<Task> others = Stream.concat(containers.stream(), machine.workloads().stream()).toList();
            Rules.require(forgetful || (MachineRules.fits(task, others, machine.resources())
                    && MachineRules.hasFreePorts(task, others)), "containers and services share one account", task);
        }));
    }

    @Override
    void step() {
        String name = chance.of(NAMES);
        Optional<Task> named = cluster.view().find(Table.TASKS, By.name(name)).stream().findFirst();
        switch (chance.below(24)) {
            case 0, 1, 2, 3, 4, 5, 6, 7, 8 -> named.ifPresentOrElse(this::start, () -> create(name));
            case 9 -> named.ifPresent(this::remove);
            case 10 -> named.ifPresent(task -> onMachine(task, "is removed", (_, _) -> {
                started.remove(ContainerTasks.record(task).getOrigin());
                return null;
            }));
            case 11 -> named.ifPresent(task -> rename(task, chance.of(NAMES)));
            case 12 -> named.filter(task -> forgetful && !ContainerTasks.isCreating(task)).ifPresent(this::forget);
            case 13 -> Objects.requireNonNull(engines.get(injector.anyNode())).refuse(chance.in(2));
            case 14 -> users.update("web", Users.replicas(chance.below(5)));
            case 15 -> injector.node();
            case 16, 17, 18, 19 -> injector.machine();
            case 20 -> injector.leader();
            case 21, 22 ->
                named.filter(task -> !ContainerTasks.containerId(task).isEmpty()).ifPresent(this::toggleNetwork);
            default -> replaceNode();
        }
    }

    private void write(Consumer<Tx> change) {
        cluster.store().update(cluster.term(), tx -> {
            change.accept(tx);
            return 0;
        });
    }

    private void create(String name) {
        CreateContainerRequest.Builder request = CreateContainerRequest.newBuilder();
        request.getRecordBuilder().setImage("image").setBody("{}").setReschedule(chance.in(2));
        request.getReservationsBuilder().setMemoryBytes((long) chance.below(3) << 30);
        if (chance.in(3)) {
            request.addPortsBuilder().setPublishedPort(80);
        }
        if (chance.in(2)) {
            request.addNetworksBuilder().setTarget(NETWORK);
        }
        String id = cluster.ids().next();
        cluster.history().add("container %s is created as task %s, reschedule %s", name, id,
                request.getRecord().getReschedule());
        write(tx -> tx.create(Table.TASKS, ContainerSync.newTask(id, name, request.build(), tx.now())));
    }

    private void start(Task task) {
        if (!ContainerTasks.containerId(task).isEmpty()) {
            onMachine(task, "is started", (_, container) -> {
                started.put(ContainerTasks.record(task).getOrigin(), task);
                return container.toBuilder().setState("running").build();
            });
        }
    }

    private void toggleNetwork(Task task) {
        Task.Builder changed = task.toBuilder().clearNetworks();
        changed.getSpecBuilder().clearNetworks();
        if (task.getSpec().getNetworksCount() == 0) {
            changed.getSpecBuilder().addNetworksBuilder().setTarget(NETWORK);
        }
        cluster.history().add("container %s gets %d networks", ContainerTasks.name(task),
                changed.getSpec().getNetworksCount());
        write(tx -> tx.update(Table.TASKS, changed.build()));
    }

    private void onMachine(Task task, String what,
            BiFunction<String, EngineContainer, @Nullable EngineContainer> change) {
        if (engines.get(task.getNodeId()) instanceof Engine engine) {
            cluster.history().add("container %s %s on its machine", ContainerTasks.name(task), what);
            engine.containers().computeIfPresent(task.getId(), change);
        }
    }

    private void remove(Task task) {
        cluster.history().add("container %s is removed by force", ContainerTasks.name(task));
        started.remove(ContainerTasks.record(task).getOrigin());
        write(tx -> tx.update(Table.TASKS, ContainerTasks.discarded(task)));
    }

    private void rename(Task task, String name) {
        if (!ContainerTasks.containerId(task).isEmpty() && cluster.view().find(Table.TASKS, By.name(name)).isEmpty()) {
            cluster.history().add("container %s is renamed to %s", ContainerTasks.name(task), name);
            write(tx -> tx.update(Table.TASKS, ContainerTasks.renamed(task, name)));
        }
    }

    /** A restored container is not rescheduled, so it would be lost with its node. */
    private void forget(Task task) {
        cluster.history().add("the store loses container %s", ContainerTasks.name(task));
        started.remove(ContainerTasks.record(task).getOrigin());
        write(tx -> tx.delete(Table.TASKS, task.getId()));
    }

    private void replaceNode() {
        String node = injector.anyNode();
        String next = "new-" + ++joined;
        cluster.history().add("node %s is removed, and %s joins", node, next);
        ContainerInvariants.tasks(cluster.view()).stream()
                .filter(task -> task.getNodeId().equals(node) && Rules.wanted(task))
                .map(ContainerTasks::record)
                .filter(record -> record.getBody().isEmpty())
                .forEach(record -> started.remove(record.getOrigin()));
        users.removeNode(node);
        engines.remove(node);
        join(next);
    }

    /** No fault makes a container disappear or exist twice, and only one that asks for it is moved. */
    private void survives(String origin, Task seen) {
        List<Task> found = ContainerInvariants.tasks(cluster.view()).stream()
                .filter(task -> ContainerTasks.record(task).getOrigin().equals(origin))
                .toList();
        Rules.require(found.size() == 1, "a container exists once", origin + ": " + found.size());
        Rules.require(ContainerTasks.record(seen).getReschedule() || found.getFirst().getId().equals(seen.getId()),
                "a container moves only if it asks for it", origin);
    }
}
