package io.osmia.localdata.internal;

import io.osmia.model.DataClaims;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.DataRecords;
import io.osmia.store.DataUse;
import io.osmia.store.HeldVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Brings the records of local data up to date with slots, tasks and the reports of nodes, within one transaction. */
public record DataUpkeep(Tx tx) {

    /** Stores the slot as its tasks show it. A home without records, as older leaders store it, gets them. */
    void store(VolumeSlot slot) {
        SlotVolumes stored = SlotHomes.stored(tx, slot.serviceId(), slot.number());
        SlotVolumes current = slot.read(tx);
        if (slot.isUnbound(tx)) {
            SlotHomes.remove(tx, stored);
        } else {
            SlotHomes.put(tx, withoutEndedTasks(tx, current));
            unrecorded(tx, current).forEach(name -> adopt(current, name));
        }
        for (String name : stored.getVolumesList()) {
            DataRecords.current(tx, stored.getNodeId(), name).filter(_ -> slot.isUnbound(tx) || !current.equals(stored))
                    .ifPresent(data -> DataRecords.put(tx, data.toBuilder().setUsed(tx.now())));
        }
        if (!stored.getNodeId().equals(current.getNodeId())) {
            giveUp(slot, stored.getNodeId(),
                    stored.getVolumesList().stream().filter(current.getVolumesList()::contains).toList());
        }
    }

    static SlotVolumes withoutEndedTasks(View view, SlotVolumes slot) {
        boolean open = slot.getEvictedTaskIdsList().stream()
                .anyMatch(id -> view.get(Table.TASKS, id) instanceof Task task && Rejections.isOnNode(task));
        return open ? slot : slot.toBuilder().clearEvictedTaskIds().clearLostTaskIds().build();
    }

    static List<String> unrecorded(View view, SlotVolumes slot) {
        return slot.getVolumesList().stream().filter(
                name -> !slot.getNodeId().isEmpty() && DataRecords.current(view, slot.getNodeId(), name).isEmpty())
                .toList();
    }

    private void adopt(SlotVolumes slot, String name) {
        LocalData data = DataRecords.put(tx,
                DataRecords.ensure(tx, slot.getNodeId(), name).toBuilder().setWritten(true).setUsed(tx.now())
                        .setEvidence(NamedVolumes.isFolder(name) ? Evidence.NOTHING : Evidence.EXISTS));
        if (HeldVolumes.of(tx, slot.getLeftOnNodeId()).containsKey(name)) {
            DataRecords.ensure(tx, slot.getLeftOnNodeId(), name);
        }
        if (HeldVolumes.isOutdated(tx, slot.getSourceNodeId(), name)) {
            DataRecords.renew(tx, data.toBuilder().setNodeId(slot.getSourceNodeId()).setFormer(true));
        }
    }

    /** The copies become former ones, unless another slot or task still writes them. Their readers are replaced. */
    void giveUp(VolumeSlot slot, String nodeId, List<String> names) {
        for (String name : names) {
            List<Task> tasks = DataUse.tasks(tx, nodeId, List.of(name))
                    .filter(task -> TaskFacts.isAlive(task) && !SlotHomes.isEvicted(tx, task)).toList();
            if (DataRecords.current(tx, nodeId, name).orElse(null) instanceof LocalData data
                    && SlotHomes.users(tx, data).isEmpty()
                    && tasks.stream().map(task -> DataUse.of(tx, task))
                            .noneMatch(use -> use.written().contains(name))) {
                DataRecords.renew(tx, data.toBuilder().setFormer(true).setGivenUpBy(slot.name(tx)));
                new SlotEdits(tx, slot).evict(tasks.stream());
            }
        }
    }

    /** The records that change because of the task. It may have run although its node has only reported its stop. */
    static List<LocalData> after(View view, Task task) {
        if (task.getStatus().getStateValue() < TaskState.STARTING_VALUE || Rejections.byNode(task)) {
            return List.of();
        }
        List<LocalData> changed = new ArrayList<>();
        for (LocalData claimed : DataClaims.of(task).getCopiesList()) {
            DataRecords.current(view, task.getNodeId(), claimed.getName()).ifPresent(data -> {
                LocalData.Builder next = data.toBuilder().setWritten(true);
                if (SlotHomes.hasRun(task) && data.getEvidence() == Evidence.NOTHING
                        && !NamedVolumes.isFolder(data.getName())
                        && claimed.getGeneration() == data.getGeneration()
                        && view.get(Table.SERVICES, task.getServiceId()) != null) {
                    next.setEvidence(Evidence.EXISTS).setUsed(task.getMeta().getUpdatedAt());
                }
                Optional.of(next.build()).filter(record -> !record.equals(data)).ifPresent(changed::add);
            });
        }
        return changed;
    }

    /** Takes over a node's list of its volumes. */
    public void report(String nodeId, NodeVolumeList list) {
        HeldVolumes.report(tx, nodeId, list);
        SortedMap<String, NodeVolume> held = HeldVolumes.of(tx, nodeId);
        held.values().stream().filter(copy -> copy.hasMark() && !copy.getMark().getFormer())
                .forEach(copy -> follow(nodeId, copy));
        for (LocalData data : DataRecords.onNode(tx, nodeId)) {
            if (held.get(data.getName()) instanceof NodeVolume copy) {
                boolean marked = copy.getMark().getId().equals(data.getId())
                        && copy.getMark().getGeneration() == data.getGeneration();
                if (marked || (data.getWritten() && data.getEvidence() == Evidence.NOTHING)) {
                    DataRecords.put(tx,
                            data.toBuilder().setWritten(true).setEvidence(marked ? Evidence.MARKED : Evidence.EXISTS));
                }
            } else if (!NamedVolumes.isFolder(data.getName()) && isUnused(tx, data)) {
                DataRecords.remove(tx, data);
            }
        }
    }

    static boolean isUnused(View view, LocalData data) {
        return SlotHomes.users(view, data).isEmpty()
                && DataUse.tasks(view, data.getNodeId(), List.of(data.getName())).noneMatch(Rejections::isOnNode);
    }

    /** A copy is newer than its record if the cluster's state went back to a backup from before a move. */
    private void follow(String nodeId, NodeVolume copy) {
        List<String> names = List.of(copy.getName());
        for (LocalData data : DataRecords.named(tx, copy.getName())) {
            if (!data.getFormer() && data.getId().equals(copy.getMark().getId())
                    && data.getGeneration() < copy.getMark().getGeneration()
                    && DataRecords.current(tx, nodeId, copy.getName()).isEmpty()) {
                SlotHomes.users(tx, data).stream().findFirst().ifPresent(
                        user -> new SlotEdits(tx, VolumeSlot.of(user))
                                .evict(DataUse.tasks(tx, data.getNodeId(), names)));
                DataRecords.follow(tx, data, nodeId, copy.getMark().getGeneration());
            }
        }
    }
}
