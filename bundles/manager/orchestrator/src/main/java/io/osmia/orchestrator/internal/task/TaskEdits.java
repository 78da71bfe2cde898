package io.osmia.orchestrator.internal.task;

import io.osmia.availability.StopGate;
import io.osmia.availability.StopPermit;
import io.osmia.model.Rejections;
import io.osmia.model.StopCause;
import io.osmia.orchestrator.TaskStates;
import io.osmia.settings.Dependencies;
import io.osmia.store.Table;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.List;
import java.util.function.BiConsumer;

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

    /** Tells a prepared task to start. The desired state never goes back (rule 2.2). */
    public static Edit start(String taskId) {
        return Edit.of("start of task", taskId, tx -> {
            if (tx.get(Table.TASKS, taskId) instanceof Task task
                    && task.getDesiredStateValue() < Jobs.goal(task).getNumber()) {
                tx.update(Table.TASKS, task.toBuilder().setDesiredState(Jobs.goal(task)).build());
            }
        });
    }

    /** Stops a task, and keeps it as history. */
    public static Edit shutDown(String taskId, StopCause cause) {
        return stop(taskId, cause, StopPermit::shutDown);
    }

    /** Stops a task, and has it deleted after its end. */
    public static Edit remove(String taskId, StopCause cause) {
        return stop(taskId, cause, StopPermit::remove);
    }

    private static Edit stop(String taskId, StopCause cause, BiConsumer<StopPermit, Task> write) {
        return Edit.of("stop of task", taskId, tx -> {
            if (tx.get(Table.TASKS, taskId) instanceof Task task) {
                StopGate.pass(tx, cause, List.of(task), permit -> write.accept(permit, task));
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

    /** Stops a replaced task, with the grace period of its successor if that is longer. */
    public static Edit retire(Task old, Task successor, StopCause cause) {
        return stop(old.getId(), cause,
                (permit, stored) -> permit.shutDown(StopGracePeriod.extended(stored, successor)));
    }

    /** Rejects a task that its node no longer suits, unless it has ended (rules 2.3, 3.9). */
    public static Edit reject(String taskId) {
        return stop(taskId, StopCause.UNSUITABLE, (permit, task) -> {
            if (!TaskStates.dead(task)) {
                permit.reject(task, Rejections.BY_CONSTRAINTS, "assigned node no longer meets constraints");
            }
        });
    }

    /** Has a task replaced that its node cannot start, unless it has started meanwhile (rule 3.9.1). */
    public static Edit takeBack(String taskId, String fault) {
        return stop(taskId, StopCause.NODE_FAULT, (permit, task) -> {
            if (TaskStates.runnable(task) && TaskStates.observed(task) < TaskState.STARTING_VALUE) {
                permit.reject(task, Rejections.BY_CONSTRAINTS, fault);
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
    public static Edit delete(String taskId, StopCause cause) {
        return stop(taskId, cause, StopPermit::delete);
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
