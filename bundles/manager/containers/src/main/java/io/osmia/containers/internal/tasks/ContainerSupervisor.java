package io.osmia.containers.internal.tasks;

import io.osmia.model.ContainerTasks;
import io.osmia.model.TaskFacts;
import io.osmia.roles.Ids;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.DeadlineQueue;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.wire.osmia.ContainerRecord;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides about the containers of lost nodes: reschedules those that ask for it, and discards those of removed nodes.
 * Also discards a new container whose client cannot be waiting any more.
 */
public final class ContainerSupervisor implements Reconciler {

    /** How long a new container waits for a node. The leader discards a refused one at once, unless it dies before. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Ids ids;
    private final SortedSet<String> changed = new TreeSet<>();
    private final DeadlineQueue unplaced = new DeadlineQueue();

    public ContainerSupervisor(Ids ids) {
        this.ids = ids;
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.NODES, Table.TASKS);
    }

    @Override
    public void start(View view, Instant now) {
        changed.clear();
        unplaced.clear();
        view.find(Table.TASKS, new By.Runtime(ContainerTasks.KIND)).forEach(task -> touch(task, true, now));
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Task task) {
                touch(task, change.kind() == Change.Kind.CREATE, now);
            } else if (change.object() instanceof Node node && isLost(commit.after(), node.getId())) {
                commit.after().find(Table.TASKS, By.node(node.getId())).forEach(task -> touch(task, false, now));
            }
        }
    }

    private void touch(Task task, boolean first, Instant now) {
        if (!ContainerTasks.is(task)) {
            return;
        }
        changed.add(task.getId());
        if (!task.getNodeId().isEmpty()) {
            unplaced.remove(task.getId());
        } else if (first) {
            unplaced.set(task.getId(), now.plus(PATIENCE));
        }
    }

    @Override
    public Result decide(View view, Instant now) {
        List<Edit> edits = new ArrayList<>();
        for (String id : changed) {
            if (view.get(Table.TASKS, id) instanceof Task task && mustLeave(view, task)) {
                edits.add(new Leave(id, ids.next()));
            }
        }
        changed.clear();
        for (String id = unplaced.takeDue(now); id != null; id = unplaced.takeDue(now)) {
            edits.add(new GiveUp(id));
        }
        return Result.of(edits);
    }

    private static boolean isLost(View view, String nodeId) {
        return !(view.get(Table.NODES, nodeId) instanceof Node node)
                || node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    private static boolean mustLeave(View view, Task task) {
        return TaskFacts.isWanted(task) && !task.getNodeId().isEmpty() && isLost(view, task.getNodeId())
                && (isMovable(task) || isNew(task) || view.get(Table.NODES, task.getNodeId()) == null);
    }

    /** Whether the container has never existed. */
    private static boolean isNew(Task task) {
        return ContainerTasks.isCreating(task) && ContainerTasks.record(task).getMoves() == 0;
    }

    private static boolean isMovable(Task task) {
        ContainerRecord record = ContainerTasks.record(task);
        return record.getReschedule() && !record.getBody().isEmpty() && !isNew(task);
    }

    @Override
    public @Nullable Instant deadline() {
        return changed.isEmpty() ? unplaced.first() : Instant.EPOCH;
    }

    /** Discards the container of a lost node. A successor takes its name in the same transaction. */
    private record Leave(String taskId, String successorId) implements Edit {

        @Override
        public void apply(Tx tx) {
            if (tx.get(Table.TASKS, taskId) instanceof Task task && mustLeave(tx, task)) {
                tx.update(Table.TASKS, ContainerTasks.discarded(task));
                if (isMovable(task)) {
                    tx.create(Table.TASKS, successor(tx, task));
                }
            }
        }

        private Task successor(Tx tx, Task task) {
            Task.Builder next = ContainerTasks
                    .with(task, record -> record.setMoves(record.getMoves() + 1).clearRenaming()
                            .clearReplaces().setPause(task.getSpec().getNetworksCount() > 0))
                    .toBuilder()
                    .setId(successorId).clearMeta().clearNodeId().clearNetworks().clearStatus();
            next.getStatusBuilder().setState(TaskState.NEW).setMessage("rescheduled").setTimestamp(tx.now());
            return next.build();
        }

        @Override
        public String describe() {
            return "container task " + taskId + " leaves its lost node";
        }
    }

    private record GiveUp(String taskId) implements Edit {

        @Override
        public void apply(Tx tx) {
            if (tx.get(Table.TASKS, taskId) instanceof Task task && task.getNodeId().isEmpty() && isNew(task)) {
                tx.delete(Table.TASKS, taskId);
            }
        }

        @Override
        public String describe() {
            return "container task " + taskId + " has found no node";
        }
    }
}
