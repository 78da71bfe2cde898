package io.osmia.localdata.internal;

import io.osmia.control.calls.StoreAccess;
import io.osmia.data.DataNodes;
import io.osmia.data.DataRecord;
import io.osmia.data.DataSlots;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData;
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
        View view = access.view();
        SlotVolumes record = slot.require(view);
        slot.refuseIf(view,
                slot.tasks(view, TaskFacts::isRunning).isEmpty() || record.getOperation().getStep() != Step.ENDED
                        || DataNodes.isAway(view, record.getNodeId()),
                "has to run on an active node before its stale copies are deleted");
        List<LocalData> copies = new ArrayList<>(DataSlots.ownCopies(view, slot.name(view), record));
        record.getVolumesList().forEach(name -> copies.addAll(new DataRecord(view, name).unrecorded()));
        requireNoneNewer(view, copies);
        for (LocalData copy : copies) {
            if (copy.getKeepsReplaced() && view.get(Table.NODES, copy.getNodeId()) != null) {
                run(copy, VolumeNodes.order(Action.PURGE, copy.getName()));
                change(copy, data -> data.put(data.present(copy).toBuilder().clearKeepsReplaced()));
            }
            if (new DataRecord(view, copy.getName()).on(record.getNodeId())
                    .filter(home -> home.getState() == State.CURRENT).isPresent()) {
                delete(copy);
            }
        }
        return slot.read(access.view());
    }

    /** Rule 4.9.17. */
    private void requireNoneNewer(View view, List<LocalData> own) {
        for (LocalData copy : slot.use(view).missed(view)) {
            slot.refuseIf(view, copy.hasRestoredBackup(), "has newer writes on " + DataNodes.describe(view, copy)
                    + "; first choose the copy to keep with 'osmia volume release " + slot.name(view) + " NODE'");
        }
        for (LocalData copy : own) {
            slot.refuseIf(view, ReplacedCopies.awaitsComparison(copy) && !NamedVolumes.isFolder(copy.getName()),
                    "may have newer writes on " + DataNodes.describe(view, copy)
                            + "; try again when that node has measured them, or remove the node");
        }
    }

    /** A folder may be shared storage, so its user has to delete it; the record goes once that is done. */
    private void delete(LocalData copy) {
        View view = access.view();
        if (new DataRecord(view, copy.getName()).present(copy).getState() != State.STALE
                || !DataSlots.operations(view, List.of(copy.getNodeId()), List.of(copy.getName())).isEmpty()) {
            return;
        }
        String left = run(copy, NamedVolumes.isFolder(copy.getName()) ? VolumeNodes.order(Action.PROBE, copy.getName())
                : VolumeNodes.order(Action.REMOVE, copy.getName()).setUnused(true));
        change(copy, data -> {
            if (left.isEmpty() && data.present(copy).getState() == State.STALE) {
                data.remove(copy);
            }
        });
    }

    private String run(LocalData copy, VolumeOrder.Builder order) {
        return orders.run(copy.getNodeId(), order.setEngine(copy.getEngine()));
    }

    private void change(LocalData copy, Consumer<DataRecord> change) {
        access.write(tx -> {
            DataRecord.change(tx, copy.getName(), change);
            return true;
        });
    }
}
