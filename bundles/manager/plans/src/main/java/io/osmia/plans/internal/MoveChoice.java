package io.osmia.plans.internal;

import io.osmia.scheduler.DryRunPlacement;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.LoopRunner;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.VirtualClock;
import io.osmia.store.machine.ForkedStore;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the tasks that a rebalance moves (rule 3.17.1). The scheduler places the tasks of one service after the other again, on
 * a fork of the store. Tasks of a service are interchangeable, so only the number on each node is compared. Not thread-safe.
 */
final class MoveChoice implements AutoCloseable {

    /** A fork accepts any term. */
    private static final long TERM = 1;

    private final ForkedStore store;
    private final LoopRunner loops;

    /** The tasks that are being placed again, by the id of their node. */
    private final SortedMap<String, List<Task>> former = new TreeMap<>();

    MoveChoice(View origin, Instant now, DryRunPlacement placement) {
        VirtualClock clock = new VirtualClock(now);
        store = new ForkedStore(origin, clock);
        loops = new LoopRunner(store, clock);
        loops.addUnstarted("scheduler", new Reconciliation(store, TERM,
                placement.scheduler(node -> former.getOrDefault(node, List.of()).size())));
    }

    /** The tasks to move, the most useful move first. Later calls see the service's tasks on their new nodes. */
    List<Task> of(Service service) {
        List<Task> tasks = store.view().find(Table.TASKS, By.service(service.getId())).stream()
                .filter(this::isMovable)
                .sorted(Comparator.comparingLong(Task::getSlot))
                .toList();
        former.clear();
        tasks.forEach(task -> former.computeIfAbsent(task.getNodeId(), node -> new ArrayList<>()).add(task));
        List<String> chosen = placeAgain(service, tasks);
        for (String node : chosen) {
            List<Task> there = former.getOrDefault(node, List.of());
            if (!there.isEmpty()) {
                there.removeFirst();
            }
        }
        List<Task> surplus = surplus();
        // For each task that found no node, one stays where it is.
        return surplus.subList(0, surplus.size() - (tasks.size() - chosen.size()));
    }

    /** A paused node keeps its tasks, and a drain moves them itself. A task stays with its local volumes. */
    private boolean isMovable(Task task) {
        return task.getDesiredState() == TaskState.RUNNING
                && task.getStatus().getState() == TaskState.RUNNING
                && !DataScheduling.returns(store.view(), task)
                && store.view().get(Table.NODES, task.getNodeId()) instanceof Node node
                && node.getStatus().getState() == NodeStatus.State.READY
                && node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE;
    }

    /** Returns the node of each task that gets one. */
    private List<String> placeAgain(Service service, List<Task> tasks) {
        store.batch(TERM, tasks.stream().<Consumer<Tx>>map(task -> tx -> {
            tx.delete(Table.TASKS, task.getId());
            tx.create(Table.TASKS, pendingCopy(service, task));
        }).toList());
        loops.runUntilIdle();
        return tasks.stream()
                .flatMap(task -> Stream.ofNullable(store.view().get(Table.TASKS, copyId(task))))
                .map(Task::getNodeId)
                .filter(node -> !node.isEmpty())
                .toList();
    }

    private static Task pendingCopy(Service service, Task task) {
        return Task.newBuilder()
                .setId(copyId(task))
                .setServiceId(service.getId())
                .setServiceAnnotations(service.getSpec().getAnnotations())
                .setSpec(service.getSpec().getTask())
                .setSpecVersion(service.getSpecVersion())
                .setSlot(task.getSlot())
                .addAllNetworks(task.getNetworksList())
                .setEndpoint(task.getEndpoint())
                .setLogDriver(task.getLogDriver())
                .setDesiredState(TaskState.RUNNING)
                .setStatus(TaskStatus.newBuilder().setState(TaskState.PENDING))
                .build();
    }

    private static String copyId(Task task) {
        return "copy-" + task.getId();
    }

    /** The tasks that are left in {@link #former}; the node with the most of them gives the next one. */
    private List<Task> surplus() {
        record Ranked(Task task, int rank) {}
        return former.values().stream()
                .flatMap(tasks -> IntStream.range(0, tasks.size()).mapToObj(i -> new Ranked(tasks.get(i), i)))
                .sorted(Comparator.comparingInt(Ranked::rank).reversed())
                .map(Ranked::task)
                .toList();
    }

    @Override
    public void close() {
        loops.stop();
    }
}
