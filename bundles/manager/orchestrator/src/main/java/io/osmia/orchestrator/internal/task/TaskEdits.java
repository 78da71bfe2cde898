package io.osmia.orchestrator.internal.task;

import io.osmia.model.Rejections;
import io.osmia.settings.Dependencies;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;

/** The changes that orchestrators make to tasks. Timestamps are those of the transaction that applies the edit. */
public final class TaskEdits {

    private TaskEdits() {}

    /** Adds a task, if its service still exists. */
    public record Create(Task task) implements Edit {
        @Override
        public void apply(Tx tx) {
            if (tx.get(Table.SERVICES, task.getServiceId()) != null) {
                Task.Builder stamped = task.toBuilder();
                stamped.getStatusBuilder().setTimestamp(tx.now());
                tx.create(Table.TASKS, stamped.build());
            }
        }

        @Override
        public String describe() {
            return "new task " + task.getId() + " of service " + task.getServiceId();
        }
    }

    /** Raises the desired state; never lowers it (rule 2.2). */
    public record Desire(String taskId, TaskState state) implements Edit {
        @Override
        public void apply(Tx tx) {
            Task task = tx.get(Table.TASKS, taskId);
            if (task != null && task.getDesiredState().getNumber() < state.getNumber()) {
                tx.update(Table.TASKS, task.toBuilder().setDesiredState(state).build());
            }
        }

        @Override
        public String describe() {
            return "desired state " + state + " of task " + taskId;
        }
    }

    /** Shows why a held task waits; an empty reason releases it with the desired state READY (rule 3.12.2). */
    public record Hold(String taskId, String reason) implements Edit {
        @Override
        public void apply(Tx tx) {
            Task task = tx.get(Table.TASKS, taskId);
            if (task != null && Dependencies.isHeld(task)) {
                Task.Builder changed = task.toBuilder();
                changed.setDesiredState(reason.isEmpty() ? TaskState.READY : TaskState.NEW);
                changed.getStatusBuilder().setErr(reason).setTimestamp(tx.now());
                tx.update(Table.TASKS, changed.build());
            }
        }

        @Override
        public String describe() {
            return (reason.isEmpty() ? "release" : "reason") + " of held task " + taskId;
        }
    }

    /**
     * Stops replaced tasks: their desired state becomes SHUTDOWN, and they get the grace period of the successor if
     * that is longer.
     */
    public record Retire(List<String> olds, Task successor) implements Edit {
        public Retire {
            olds = List.copyOf(olds);
        }

        @Override
        public void apply(Tx tx) {
            for (String id : olds) {
                Task old = tx.get(Table.TASKS, id);
                if (old != null && old.getDesiredState().getNumber() < TaskState.SHUTDOWN_VALUE) {
                    Task.Builder retired = StopGracePeriod.extended(old, successor).toBuilder();
                    tx.update(Table.TASKS, retired.setDesiredState(TaskState.SHUTDOWN).build());
                }
            }
        }

        @Override
        public String describe() {
            return "end of " + olds + " in favour of task " + successor.getId();
        }
    }

    /** Replaces tasks by a new one, stop first: they are retired as it is created (rules 3.4.1, 3.6.5). */
    public record Replace(List<String> olds, Task replacement) implements Edit {
        public Replace {
            olds = List.copyOf(olds);
        }

        @Override
        public void apply(Tx tx) {
            new Retire(olds, replacement).apply(tx);
            new Create(replacement).apply(tx);
        }

        @Override
        public String describe() {
            return "new task " + replacement.getId() + " in place of " + olds;
        }
    }

    /** Rejects a task that its node no longer suits, unless it has ended (rules 2.3, 3.9). */
    public record Reject(String taskId) implements Edit {
        @Override
        public void apply(Tx tx) {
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
        }

        @Override
        public String describe() {
            return "rejection of task " + taskId;
        }
    }

    /** Deletes a task even if it may still run on a node. */
    public record Delete(String taskId) implements Edit {
        @Override
        public void apply(Tx tx) {
            if (tx.get(Table.TASKS, taskId) != null) {
                tx.delete(Table.TASKS, taskId);
            }
        }

        @Override
        public String describe() {
            return "removal of task " + taskId;
        }
    }

    /** Deletes a task, unless it may still run on a node. */
    public record Reap(String taskId) implements Edit {
        @Override
        public void apply(Tx tx) {
            Task task = tx.get(Table.TASKS, taskId);
            if (task != null && TaskStates.reapable(task)) {
                tx.delete(Table.TASKS, taskId);
            }
        }

        @Override
        public String describe() {
            return "removal of task " + taskId;
        }
    }
}
