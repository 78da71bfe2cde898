package io.osmia.orchestrator.internal.task;

import io.osmia.model.Rejections;
import io.osmia.orchestrator.TaskStates;
import io.osmia.settings.Dependencies;
import io.osmia.store.Table;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.List;

/** The changes that orchestrators make to tasks. Timestamps are those of the transaction that applies the edit. */
public final class TaskEdits {

    private TaskEdits() {}

    /** Adds a task, if its service still exists. */
    public static Edit create(Task task) {
        return Edit.of("new task", task.getId(), tx -> {
            if (tx.get(Table.SERVICES, task.getServiceId()) != null) {
                Task.Builder stamped = task.toBuilder();
                stamped.getStatusBuilder().setTimestamp(tx.now());
                tx.create(Table.TASKS, stamped.build());
            }
        });
    }

    /** Raises the desired state; never lowers it (rule 2.2). */
    public static Edit desire(String taskId, TaskState state) {
        return Edit.of("desired state of task", taskId, tx -> {
            Task task = tx.get(Table.TASKS, taskId);
            if (task != null && task.getDesiredState().getNumber() < state.getNumber()) {
                tx.update(Table.TASKS, task.toBuilder().setDesiredState(state).build());
            }
        });
    }

    /** Shows why a held task waits; an empty reason releases it with the desired state READY (rule 3.12.2). */
    public static Edit hold(String taskId, String reason) {
        return Edit.of("hold of task", taskId, tx -> {
            Task task = tx.get(Table.TASKS, taskId);
            if (task != null && Dependencies.isHeld(task)) {
                Task.Builder changed = task.toBuilder();
                changed.setDesiredState(reason.isEmpty() ? TaskState.READY : TaskState.NEW);
                changed.getStatusBuilder().setErr(reason).setTimestamp(tx.now());
                tx.update(Table.TASKS, changed.build());
            }
        });
    }

    /**
     * Stops replaced tasks: their desired state becomes SHUTDOWN, and they get the grace period of the successor if
     * that is longer.
     */
    public static Edit retire(List<String> olds, Task successor) {
        return Edit.of("end of the tasks before task", successor.getId(), tx -> {
            for (String id : olds) {
                Task old = tx.get(Table.TASKS, id);
                if (old != null && old.getDesiredState().getNumber() < TaskState.SHUTDOWN_VALUE) {
                    Task.Builder retired = StopGracePeriod.extended(old, successor).toBuilder();
                    tx.update(Table.TASKS, retired.setDesiredState(TaskState.SHUTDOWN).build());
                }
            }
        });
    }

    /** Replaces tasks by a new one, stop first: they are retired as it is created (rules 3.4.1, 3.6.5). */
    public static Edit replace(List<String> olds, Task replacement) {
        return Edit.of("replacement by task", replacement.getId(), tx -> {
            retire(olds, replacement).apply(tx);
            create(replacement).apply(tx);
        });
    }

    /** Rejects a task that its node no longer suits, unless it has ended (rules 2.3, 3.9). */
    public static Edit reject(String taskId) {
        return Edit.of("rejection of task", taskId, tx -> {
            Task task = tx.get(Table.TASKS, taskId);
            if (task != null && !TaskStates.dead(task)) {
                tx.update(
                        Table.TASKS,
                        Rejections.reject(
                                task,
                                Rejections.BY_CONSTRAINTS,
                                "assigned node no longer meets constraints",
                                tx.now()));
            }
        });
    }

    /** Ends a task whose node cannot report its end. */
    public static Edit orphan(String taskId, String message) {
        return Edit.of("end of lost task", taskId, tx -> {
            if (tx.get(Table.TASKS, taskId) instanceof Task task && Rejections.isOnNode(task)) {
                tx.update(Table.TASKS, task.toBuilder().setStatus(TaskStatus.newBuilder().setState(TaskState.ORPHANED)
                        .setMessage(message).setTimestamp(tx.now())).build());
            }
        });
    }

    /** Deletes a task even if it may still run on a node. */
    public static Edit delete(String taskId) {
        return Edit.of("removal of task", taskId, tx -> {
            if (tx.get(Table.TASKS, taskId) != null) {
                tx.delete(Table.TASKS, taskId);
            }
        });
    }

    /** Deletes a task, unless it may still run on a node. */
    public static Edit reap(String taskId) {
        return Edit.of("removal of task", taskId, tx -> {
            Task task = tx.get(Table.TASKS, taskId);
            if (task != null && TaskStates.reapable(task)) {
                tx.delete(Table.TASKS, taskId);
            }
        });
    }
}
