package io.osmia.scheduler.internal;

import com.google.protobuf.Timestamp;
import io.osmia.availability.StopGate;
import io.osmia.model.StopCause;
import io.osmia.model.TaskFacts;
import io.osmia.model.VolumeWait;
import io.osmia.scheduler.internal.filter.VolumeFilter;
import io.osmia.scheduler.internal.preemption.Room;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.volumerecords.DataAssignment;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.Volume;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The scheduler's decision about one task. It is dropped when the task has changed its state meanwhile (rule 4.5.1).
 */
sealed interface Decision {

    /** The task with the decision applied. */
    Task task();

    /** Whether the node and the volumes that the decision depends on are unchanged. */
    default boolean holds(Tx tx) {
        return true;
    }

    /**
     * Changes the task if it still waits.
     *
     * @param time for its status
     * @return false if the decision was dropped
     */
    default boolean write(Tx tx, Timestamp time) {
        Task decided = task();
        @Nullable Task task = tx.get(Table.TASKS, decided.getId());
        if (task == null || !waits(task, decided) || !holds(tx)) {
            return false;
        }
        // Only the scheduler's own fields are set: other components may have changed theirs meanwhile.
        Task.Builder changed = task.toBuilder()
                .setNodeId(decided.getNodeId())
                .clearAssignedGenericResources()
                .addAllAssignedGenericResources(decided.getAssignedGenericResourcesList())
                .clearVolumes()
                .addAllVolumes(decided.getVolumesList())
                .setStatus(decided.getStatus().toBuilder().setTimestamp(time));
        if (!makeRoom(tx, changed)) {
            return false;
        }
        tx.update(Table.TASKS, DataAssignment.record(tx, decided, changed.build()));
        return true;
    }

    /** Marks the victims of the task, if it has any. Returns false if they may no longer be stopped. */
    default boolean makeRoom(Tx tx, Task.Builder changed) {
        return true;
    }

    private static boolean waits(Task task, Task decided) {
        boolean pending = task.getStatus().getState() == TaskState.PENDING;
        boolean samePlace = task.getNodeId().isEmpty() || task.getNodeId().equals(decided.getNodeId());
        return pending && samePlace && TaskFacts.isWanted(task) == TaskFacts.isWanted(decided);
    }

    /** The decision in a few words, with the ids that it concerns, for a line in the log. */
    String describe();

    /** Whether the stored task shows that the decision was written. Its state may have advanced since. */
    default boolean written(Task stored) {
        return stored.getStatus().getState().getNumber() >= task().getStatus().getState().getNumber();
    }

    /**
     * The task gets its node, or may run on the one it has.
     *
     * @param nodeVersion version of the node when the decision was made
     * @param room null if the task fits without a preemption
     * @param inGang whether it is only written together with the other such decisions for its service
     */
    record Assign(Task task, long nodeVersion, @Nullable Room room, boolean inGang) implements Decision {

        Assign(Task task, long nodeVersion, @Nullable Room room) {
            this(task, nodeVersion, room, false);
        }

        /** Whether {@link #write} would succeed, as far as that shows without the earlier decisions of the round. */
        boolean isPossible(Tx tx) {
            return tx.get(Table.TASKS, task.getId()) instanceof Task stored && waits(stored, task) && holds(tx)
                    && (room == null || room.storedVictims(tx, task).isPresent());
        }

        @Override
        public boolean makeRoom(Tx tx, Task.Builder changed) {
            return room == null || room.claim(tx, task, changed);
        }

        @Override
        public boolean holds(Tx tx) {
            @Nullable Node node = tx.get(Table.NODES, task.getNodeId());
            return node != null
                    && node.getMeta().getVersion().getIndex() == nodeVersion
                    && DataAssignment.holds(tx, task)
                    && task.getVolumesList().stream()
                            .allMatch(volume -> isUsable(tx.get(Table.VOLUMES, volume.getId())));
        }

        private static boolean isUsable(@Nullable Volume volume) {
            return volume != null && VolumeFilter.usable(volume);
        }

        @Override
        public boolean written(Task stored) {
            return Decision.super.written(stored) && stored.getNodeId().equals(task.getNodeId());
        }

        @Override
        public String describe() {
            return "node " + task.getNodeId() + " for task " + task.getId();
        }
    }

    /** The task stays pending, and its error says why (rules 4.4.7, 4.5.3). */
    record Refuse(Task task) implements Decision {

        @Override
        public boolean holds(Tx tx) {
            return DataAssignment.holds(tx, task);
        }

        @Override
        public boolean written(Task stored) {
            return stored.getStatus().getErr().equals(task.getStatus().getErr())
                    && VolumeWait.is(stored.getStatus()) == VolumeWait.is(task.getStatus());
        }

        @Override
        public String describe() {
            return "reason why task " + task.getId() + " waits";
        }
    }

    /** The running tasks of other gangs stop, so that the gang of this waiting task becomes complete (rule 4.4.17). */
    record Release(Task task, List<Task> victims) implements Decision {
        @Override
        public boolean write(Tx tx, Timestamp time) {
            List<Task> stored =
                    victims.stream().flatMap(victim -> Stream.ofNullable(tx.get(Table.TASKS, victim.getId())))
                            .filter(victim -> !Room.isStopping(victim)).toList();
            return StopGate.pass(tx, StopCause.PREEMPTION, stored,
                    permit -> stored.forEach(victim -> permit.displace(victim, task))).isEmpty();
        }

        @Override
        public String describe() {
            return "room for the gang of task " + task.getId();
        }
    }

    /** The task is not wanted any more and never had a node (rule 2.3). */
    record Retire(Task task) implements Decision {
        @Override
        public String describe() {
            return "end of task " + task.getId() + ", which never had a node";
        }
    }
}
