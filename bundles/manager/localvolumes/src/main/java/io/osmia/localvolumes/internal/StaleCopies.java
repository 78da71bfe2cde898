package io.osmia.localvolumes.internal;

import io.osmia.control.calls.StoreAccess;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.ImageVolumes;
import io.osmia.volumerecords.SlotDescriptions;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrder.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Deletes the stale copies of one slot, and the files that its moves and restores have replaced. */
public record StaleCopies(StoreAccess access, Orders orders, VolumeSlot slot) {

    public interface Orders {

        /** Waits for the node's output. A failure is thrown as a refusal. */
        String run(String nodeId, VolumeOrder.Builder order);
    }

    public SlotVolumes discard() {
        if (deleteLeftVolumes() && !slot.use(access.view()).isRecorded()) {
            return slot.read(access.view());
        }
        View view = access.view();
        SlotVolumes record = slot.require(view);
        slot.refuseIf(view,
                slot.tasks(view, TaskFacts::isRunning).isEmpty() || record.getOperation().getStep() != Step.ENDED
                        || DataNodes.isAway(view, record.getNodeId()),
                "has to run on an active node before its stale copies are deleted");
        List<Copy> copies = new ArrayList<>(SlotDescriptions.ownCopies(view, slot.name(view), record));
        record.getVolumesList().forEach(name -> copies.addAll(new DataRecord(view, name).unrecorded()));
        requireNoneNewer(view, copies);
        for (Copy copy : copies) {
            if (copy.stored().getKeepsReplaced() && view.get(Table.NODES, copy.nodeId()) != null) {
                run(copy, VolumeNodes.order(Action.PURGE, copy.name()));
                change(copy, data -> data.put(data.present(copy).replacedFilesKept(false)));
            }
            if (new DataRecord(view, copy.name()).on(record.getNodeId())
                    .filter(home -> home.state() == State.CURRENT).isPresent()) {
                delete(copy);
            }
        }
        return slot.read(access.view());
    }

    /** Deletes the volumes of its image that the slot runs without. Returns whether the slot has any such volumes. */
    private boolean deleteLeftVolumes() {
        View view = access.view();
        List<ImageVolumes.Found> own = ImageVolumes.of(view, slot.spec(view).getAnnotations().getName()).stream()
                .filter(found -> found.volume().slot() == slot.number()).toList();
        for (ImageVolumes.Found found : own) {
            if (found.leftBy(view).isPresent()) {
                orders.run(found.nodeId(), VolumeNodes.order(Action.REMOVE, found.volume().name()).setUnused(true));
            }
        }
        return !own.isEmpty();
    }

    /** Refuses while a copy may have writes after the backup that replaced it (rule 4.9.17). */
    private void requireNoneNewer(View view, List<Copy> own) {
        for (Copy copy : slot.use(view).conflicts(view)) {
            slot.refuseIf(view, copy.stored().hasRestoredBackup(),
                    "has newer writes on " + DataNodes.describe(view, copy)
                            + "; first choose the copy to keep with 'osmia volume release " + slot.name(view)
                            + " NODE'");
        }
        for (Copy copy : own) {
            slot.refuseIf(view, ReplacedCopies.awaitsComparison(copy) && !NamedVolumes.isFolder(copy.name()),
                    "may have newer writes on " + DataNodes.describe(view, copy)
                            + "; try again when that node has measured them, or remove the node");
        }
    }

    /** Deletes a stale volume. A folder may be shared storage, so the operator has to delete it; its record goes after that. */
    private void delete(Copy copy) {
        View view = access.view();
        if (new DataRecord(view, copy.name()).present(copy).state() != State.STALE
                || !DataSlots.operations(view, List.of(copy.nodeId()), List.of(copy.name())).isEmpty()) {
            return;
        }
        String left = run(copy, NamedVolumes.isFolder(copy.name()) ? VolumeNodes.order(Action.PROBE, copy.name())
                : VolumeNodes.order(Action.REMOVE, copy.name()).setUnused(true));
        change(copy, data -> {
            if (left.isEmpty() && data.present(copy).state() == State.STALE) {
                data.remove(copy);
            }
        });
    }

    private String run(Copy copy, VolumeOrder.Builder order) {
        return orders.run(copy.nodeId(), order.setEngine(copy.engine()));
    }

    private void change(Copy copy, Consumer<DataRecord> change) {
        access.write(tx -> {
            DataRecord.change(tx, copy.name(), change);
            return true;
        });
    }
}
