package io.osmia.simulation;

import io.osmia.containers.internal.tasks.ContainerSync;
import io.osmia.model.ContainerTasks;
import io.osmia.model.TaskFacts;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciliation;
import io.osmia.wire.osmia.EngineContainer;
import io.osmia.wire.osmia.EngineOutcome;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The container engine of a machine, and the call over which its node reports to the leader. Reports and orders take
 * time, so each may meet a state that has changed since it was sent.
 */
final class Engine {

    private final SimulatedCluster cluster;
    private final Machine machine;

    /** By the id of the task, as the node had it when it created the container. */
    private final SortedMap<String, EngineContainer> containers = new TreeMap<>();

    private final Map<String, Task> created = new TreeMap<>();
    private final List<EngineOutcome> outcomes = new ArrayList<>();

    /** Is told of each new container, with the other containers of this engine. */
    private final BiConsumer<Task, List<Task>> onCreation;

    private boolean refusing;

    Engine(SimulatedCluster cluster, Machine machine, BiConsumer<Task, List<Task>> onCreation) {
        this.cluster = cluster;
        this.machine = machine;
        this.onCreation = onCreation;
        report();
    }

    /** By the id of the task. */
    SortedMap<String, EngineContainer> containers() {
        return containers;
    }

    /** Makes the engine refuse new containers, or ends that. */
    void refuse(boolean so) {
        refusing = so;
    }

    private void later(Runnable next) {
        cluster.after(cluster.chance().millis(50, 700), next);
    }

    private boolean isConnected() {
        return machine.isReachable() && cluster.leader() != null;
    }

    private void report() {
        List<EngineContainer> reported = List.copyOf(containers.values());
        List<EngineOutcome> answers = List.copyOf(outcomes);
        outcomes.clear();
        later(() -> {
            if (!isConnected()) {
                later(this::report);
                return;
            }
            List<Edit> edits = ContainerSync.edits(cluster.view(), machine.id(), reported, answers);
            if (!edits.isEmpty()) {
                Reconciliation.write(cluster.store(), cluster.term(), edits);
            }
            List<Task> orders = ContainerSync.orders(cluster.view(), machine.id());
            later(() -> {
                // An order may take longer than a report.
                orders.stream().filter(_ -> isConnected() && !cluster.chance().in(3)).forEach(task -> outcomes
                        .add(EngineOutcome.newBuilder().setTaskId(task.getId()).setStatus(carryOut(task)).build()));
                report();
            });
        });
    }

    private int carryOut(Task task) {
        String name = ContainerTasks.name(task);
        if (!TaskFacts.isWanted(task)) {
            containers.remove(task.getId());
            return ContainerTasks.GONE;
        }
        if (!ContainerTasks.isCreating(task) && !ContainerTasks.record(task).getRenaming()) {
            return 200; // the order only concerns its networks
        }
        if (containers.entrySet().stream()
                .anyMatch(other -> other.getValue().getName().equals(name) && !other.getKey().equals(task.getId()))) {
            return 409;
        }
        if (containers.containsKey(task.getId()) || !ContainerTasks.isCreating(task)) {
            return containers.computeIfPresent(task.getId(),
                    (_, found) -> found.toBuilder().setName(name).build()) == null
                            ? 404
                            : 204;
        }
        if (refusing) {
            return 500;
        }
        onCreation.accept(task, containers.keySet().stream().map(created::get).toList());
        created.put(task.getId(), task);
        containers.put(task.getId(), EngineContainer.newBuilder()
                .setId("engine-" + task.getId())
                .setName(name)
                .setState(ContainerTasks.record(task).getRunning() ? "running" : "created")
                .putLabels(ContainerTasks.TASK_LABEL, task.getId())
                .putLabels(ContainerTasks.BACKUP_LABEL, ContainerTasks.backup(task))
                .build());
        cluster.history().add("  %s creates container %s of task %s", machine.id(), name, Rules.id(task));
        return 201;
    }
}
