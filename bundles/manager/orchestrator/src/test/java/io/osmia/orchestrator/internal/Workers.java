package io.osmia.orchestrator.internal;

import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.scheduler.PlacementRules.Match;
import io.osmia.store.By;
import io.osmia.store.Commit;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for allocator, scheduler and agents: assigns tasks to ready nodes and moves each task to its desired state
 * at once. The image {@code fail} fails when it is started, {@code flaky} the first time, {@code slow} keeps starting
 * until the test reports it as running, {@code stubborn} does not stop.
 */
final class Workers implements Reactor {

    private final Store store;

    Workers(Store store) {
        this.store = store;
    }

    @Override
    public void start(View view, Instant now) {}

    @Override
    public void commit(Commit commit, Instant now) {}

    @Override
    public void tick(Instant now) {
        View view = store.view();
        for (Task task : view.find(Table.TASKS, By.ALL)) {
            Task next = next(store.view(), task);
            if (!next.equals(task)) {
                Task.Builder stamped = next.toBuilder();
                store.update(1, tx -> {
                    stamped.getStatusBuilder().setTimestamp(tx.now()).setAppliedAt(tx.now());
                    return tx.update(Table.TASKS, stamped.build());
                });
            }
        }
    }

    private static Task next(View view, Task task) {
        if (TaskStates.dead(task)) {
            return task;
        }
        if (TaskStates.observed(task) < TaskState.ASSIGNED_VALUE) {
            return TaskStates.runnable(task) ? assigned(view, task) : in(task, TaskState.SHUTDOWN);
        }
        Node node = view.get(Table.NODES, task.getNodeId());
        if (node == null || node.getStatus().getState() != NodeStatus.State.READY) {
            return task;
        }
        return switch (task.getDesiredState()) {
            case READY -> TaskStates.observed(task) < TaskState.READY_VALUE ? in(task, TaskState.READY) : task;
            case RUNNING, COMPLETE -> started(view, task);
            default ->
                Scene.image(task).equals("stubborn") && TaskStates.observed(task) == TaskState.RUNNING_VALUE ? task
                        : in(task, TaskState.SHUTDOWN);
        };
    }

    private static Task started(View view, Task task) {
        return switch (Scene.image(task)) {
            case "fail" -> in(task, TaskState.FAILED);
            case "flaky" -> {
                boolean again = SlotTasks.tasks(view, SlotKey.of(task)).stream()
                        .anyMatch(t -> t.getStatus().getState() == TaskState.FAILED);
                yield in(task, again ? TaskState.RUNNING : TaskState.FAILED);
            }
            case "slow" -> TaskStates.observed(task) < TaskState.STARTING_VALUE ? in(task, TaskState.STARTING) : task;
            default -> in(task, TaskState.RUNNING);
        };
    }

    private static Task assigned(View view, Task task) {
        if (!task.getNodeId().isEmpty()) {
            return in(task, TaskState.ASSIGNED);
        }
        Optional<Node> free = view.find(Table.NODES, By.ALL).stream()
                .filter(n -> n.getStatus().getState() == NodeStatus.State.READY)
                .filter(n -> n.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE)
                .filter(n -> Scene.match(task.getSpec().getPlacement(), n) == Match.YES)
                .min((one, other) -> Integer.compare(load(view, one), load(view, other)));
        return free.map(n -> in(task, TaskState.ASSIGNED).toBuilder()
                .setNodeId(n.getId())
                .build())
                .orElseGet(() -> pending(task));
    }

    private static Task pending(Task task) {
        return task.toBuilder()
                .setStatus(task.getStatus().toBuilder().setState(TaskState.PENDING).setErr("no suitable node")).build();
    }

    private static int load(View view, Node node) {
        return (int) view.find(Table.TASKS, By.node(node.getId())).stream()
                .filter(t -> !TaskStates.dead(t))
                .count();
    }

    private static Task in(Task task, TaskState state) {
        if (task.getStatus().getState() == state) {
            return task;
        }
        Task.Builder next = task.toBuilder();
        next.getStatusBuilder().setState(state).clearErr();
        return next.build();
    }

    @Override
    public @Nullable Instant deadline() {
        return null;
    }
}
