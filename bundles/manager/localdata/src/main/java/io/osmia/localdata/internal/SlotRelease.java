package io.osmia.localdata.internal;

import io.osmia.model.TaskFacts;
import io.osmia.store.DataRecords;
import io.osmia.store.DataUse;
import io.osmia.store.SlotHomes;
import io.osmia.store.Tx;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.stream.Stream;

/** Lets a slot go on with other files than its present ones, within one transaction. No file is deleted (rule 4.9.4). */
public record SlotRelease(Tx tx, VolumeSlot slot) {

    /** @param nodeId the node whose files the slot takes; empty to go on without its data */
    public SlotVolumes release(String nodeId) {
        SlotVolumes record = edits().idle();
        boolean waits =
                !slot.tasks(tx, task -> TaskFacts.isAlive(task) && (task.getNodeId().isEmpty() || edits().isLost(task)))
                        .isEmpty();
        boolean heldBack = new DataGroup(tx, record.getNodeId(), record.getVolumesList()).tasks()
                .anyMatch(task -> isUnstarted(task) && !task.getStatus().getErr().isEmpty() && !edits().isLost(task));
        boolean runs = !slot.tasks(tx, TaskFacts::isRunning).isEmpty();
        slot.refuseIf(tx,
                List.of("", record.getNodeId()).contains(nodeId) && runs && !waits && !heldBack
                        && record.getLeftOnNodeId().isEmpty()
                        && DataProblems.lostNames(tx, record.getNodeId(), record.getVolumesList()).isEmpty(),
                "runs with its data, so there is nothing to release");
        String target = nodeId.isEmpty() && !waits && (runs || heldBack) ? record.getNodeId() : nodeId;
        SlotHomes.put(tx, SlotHomes.at(record, target).clearLeftOnNodeId().setReleased(target.isEmpty())
                .setBeganAnew(true).build());
        edits().evict(slot.tasks(tx, task -> !task.getNodeId().equals(target)).stream());
        if (target.equals(record.getNodeId())) {
            // The other writers of the lost files start too.
            new DataGroup(tx, target, record.getVolumesList()).slots().toList()
                    .forEach(user -> SlotHomes.put(tx, user.toBuilder().setBeganAnew(true).build()));
        }
        if (!target.isEmpty()) {
            record.getVolumesList().forEach(name -> DataRecords.settle(tx, target, name, Evidence.NOTHING));
            edits().evict(DataUse.tasks(tx, target, record.getVolumesList()).filter(SlotRelease::isUnstarted));
        }
        Stream.of(record.getNodeId(), record.getLeftOnNodeId())
                .forEach(node -> new DataUpkeep(tx).giveUp(slot, node, record.getVolumesList()));
        return slot.read(tx);
    }

    private static boolean isUnstarted(Task task) {
        return TaskFacts.isAlive(task) && !TaskFacts.isRunning(task);
    }

    /** Restarts the slot and the other users where they have left their data, or else on the source of the last move. */
    public SlotVolumes goBack(String nodeId) {
        SlotVolumes record = SlotHomes.put(tx, edits().idle());
        DataGroup group = DataGroup.around(tx, record);
        if (!record.getLeftOnNodeId().equals(nodeId)) {
            edits().evict(group.tasks());
            DataRecords.transfer(tx, group.names(), record.getNodeId(), nodeId);
            return slot.read(tx);
        }
        List<SlotVolumes> users = group.slots().filter(user -> user.getLeftOnNodeId().equals(nodeId)).toList();
        for (SlotVolumes user : users) {
            SlotHomes.put(tx, SlotHomes.at(user, nodeId).clearSourceNodeId().build());
            user.getVolumesList().forEach(name -> DataRecords.ensure(tx, nodeId, name));
        }
        edits().evict(users.stream()
                .flatMap(user -> VolumeSlot.of(user).tasks(tx, task -> !task.getNodeId().equals(nodeId)).stream()));
        new DataUpkeep(tx).giveUp(slot, record.getNodeId(), group.names());
        return slot.read(tx);
    }

    private SlotEdits edits() {
        return new SlotEdits(tx, slot);
    }
}
