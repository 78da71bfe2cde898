package io.osmia.volumerecords;

import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Derives the nodes and the copies of a slot from the records of its volumes. */
public final class SlotDescriptions {

    private SlotDescriptions() {}

    /** The slot as the API shows it, with the volumes of its running task or else of its next one. */
    public static SlotVolumes describe(View view, String serviceId, long slot) {
        SlotVolumes stored = DataSlots.stored(view, serviceId, slot);
        if (!(view.get(Table.SERVICES, serviceId) instanceof Service service)) {
            return stored;
        }
        DataUse use = view.find(Table.TASKS, By.slot(serviceId, slot)).stream().filter(TaskFacts::isAlive)
                .map(task -> DataUse.of(view, task)).filter(DataUse::isRecorded)
                .max(Comparator.comparing(one -> TaskFacts.isRunning(one.task())))
                .orElseGet(() -> DataUse.of(view, service, slot));
        SlotVolumes.Builder answer = stored.toBuilder().clearVolumes().addAllVolumes(use.written());
        use.homes(view).stream().findFirst().ifPresent(home -> answer.setNodeId(home.nodeId()));
        use.conflicts(view).stream().findFirst().ifPresent(conflicts -> answer.setLeftOnNodeId(conflicts.nodeId()));
        answer.setBlocksDrain(!use.stays() && use.hasHome() && use.isPinned(view) && !stored.getStopped()
                && !(use.isMember() && use.own().equals(use.written())) && !use.spreads()
                && view.find(Table.TASKS, By.slot(serviceId, slot)).stream().anyMatch(TaskFacts::isRunning));
        SortedSet<String> stale = new TreeSet<>();
        SortedSet<String> replaced = new TreeSet<>();
        for (Copy copy : ownCopies(view, use.slotName(), answer.build())) {
            if (copy.state() == State.STALE) {
                stale.add(copy.nodeId());
            }
            if (copy.stored().getKeepsReplaced()) {
                replaced.add(copy.nodeId());
            }
        }
        VolumeOperation last = stored.getOperation();
        if (last.getKind() == Kind.MOVE && stale.contains(last.getSourceNodeId())) {
            answer.setSourceNodeId(last.getSourceNodeId());
        }
        return answer.addAllFormerNodeIds(stale).addAllReplacedOnNodeIds(replaced).build();
    }

    /** The slot's current and stale copies. Replicas with one name for their volumes have different data, and each its own. */
    public static List<Copy> ownCopies(View view, String slotName, SlotVolumes slot) {
        SortedSet<String> names = new TreeSet<>(slot.getVolumesList());
        names.addAll(slot.getOperation().getVolumesList());
        List<Copy> own = new ArrayList<>();
        for (String name : names) {
            DataRecord record = new DataRecord(view, name);
            Copy current = record.homeOf(slotName).orElseGet(() -> record.onOrNew(slot.getNodeId()));
            boolean alone =
                    record.copies().stream().allMatch(copy -> copy.equals(current) || copy.state() == State.STALE);
            for (Copy copy : record.copies()) {
                if (alone || copy.id().equals(current.id()) || copy.stored().getGivenUpBy().equals(slotName)) {
                    own.add(copy);
                }
            }
        }
        return own;
    }
}
