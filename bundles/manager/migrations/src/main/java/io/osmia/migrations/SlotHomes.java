package io.osmia.migrations;

import io.osmia.model.DataCopy;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.DataUse;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Converts the records of release 1.0.0 and earlier: the homes of slots, their copies, and the flag {@code outdated} in the reports
 * of nodes (rule 4.9.9).
 */
final class SlotHomes {

    static final RecordKind<SlotVolumes> SLOTS =
            new RecordKind<>("osmia.slot-volumes", "local volumes of slots", SlotVolumes.getDefaultInstance());
    static final RecordKind<LocalData> COPIES =
            new RecordKind<>("osmia.local-data", "local volumes and folders", LocalData.getDefaultInstance());

    /** The term of a copy of a new record, which later releases have kept for managers of 1.0.0. */
    private static final String MIRROR = "mirror";
    private static final String EVICTING = "evicting";

    private SlotHomes() {}

    private static List<String> unconverted(View view, RecordKind<?> kind) {
        Set<String> mirrored = kind.withTerm(view, MIRROR).keySet();
        return kind.keys(view).stream().filter(key -> !mirrored.contains(key)).toList();
    }

    static List<Edit> edits(View view) {
        List<Edit> edits = new ArrayList<>();
        for (RecordKind<?> kind : List.of(COPIES, SLOTS)) {
            kind.withTerm(view, MIRROR).keySet()
                    .forEach(key -> edits.add(Edit.of("removal of mirror", key, tx -> kind.remove(tx, key))));
        }
        unconverted(view, COPIES)
                .forEach(key -> edits.add(Edit.of("old record of data", key, tx -> convertCopy(tx, key))));
        for (String node : ReportedVolumes.REPORTS.keys(view)) {
            if (ReportedVolumes.REPORTS.get(view, node).getVolumesList().stream().anyMatch(NodeVolume::getOutdated)) {
                edits.add(Edit.of("old volumes of node", node, tx -> convertReport(tx, node)));
            }
        }
        unconverted(view, SLOTS)
                .forEach(key -> edits.add(Edit.of("old record of slot", key, tx -> convertSlot(tx, key))));
        return edits;
    }

    private static void convertCopy(Tx tx, String key) {
        LocalData old = COPIES.get(tx, key);
        DataRecord.change(tx, old.getName(), record -> {
            LocalData before = record.on(old.getNodeId()).map(Copy::stored).orElse(LocalData.getDefaultInstance());
            boolean same = before.getId().equals(old.getId()) && before.getGeneration() == old.getGeneration();
            Copy copy = Copy.of(old.toBuilder().setEngine(before.getEngine())
                    .setState(same ? before.getState() : State.CURRENT).setKeepsReplaced(before.getKeepsReplaced())
                    .setUnfinishedRestore(same ? before.getUnfinishedRestore() : "")
                    .addAllUsers(before.getUsersList()).addAllMissedBy(before.getMissedByList()));
            record.put(copy);
            if (old.getFormer()) {
                record.put(copy.replaced(old.getGeneration()));
            } else if (ReportedVolumes.find(tx, old.getNodeId(), old.getName())
                    .filter(seen -> DataCopy.showsLoss(seen.getMark(), old)).isPresent()) {
                record.put(copy.vanished());
            }
        });
        COPIES.remove(tx, key);
    }

    /** Turns the flags {@code outdated} of a node into stale copies. */
    private static void convertReport(Tx tx, String nodeId) {
        NodeVolumeList.Builder report = ReportedVolumes.REPORTS.get(tx, nodeId).toBuilder();
        for (NodeVolume.Builder volume : report.getVolumesBuilderList()) {
            if (volume.getOutdated() && new DataRecord(tx, volume.getName()).on(nodeId).isEmpty()) {
                DataRecord.change(tx, volume.getName(), record -> record.put(record.onOrNew(nodeId).replaced(0)));
            }
            volume.clearOutdated();
        }
        ReportedVolumes.put(tx, nodeId, report.build());
    }

    private static void convertSlot(Tx tx, String key) {
        SlotVolumes old = SLOTS.get(tx, key);
        List<String> slots = List.of(DataSlots.name(tx, old.getServiceId(), old.getSlot()));
        List<String> left = leftBehind(tx, old);
        for (String name : old.getVolumesList()) {
            DataRecord.change(tx, name, record -> convertHome(record, old, slots, left.contains(name)));
        }
        if (leavingTask(tx, old).orElse(null) instanceof Task task) {
            DataUse.of(tx, task).written()
                    .forEach(name -> DataRecord.change(tx, name,
                            record -> record.start(slots, written(record, task.getNodeId()))));
        }
        DataSlots.change(tx, old.getServiceId(), old.getSlot(), slot -> {
            slot.clear().mergeFrom(old).clearNodeId().clearLeftOnNodeId().clearSourceNodeId().clearReplacedOnNodeIds();
            if (old.hasOperation()) {
                slot.getOperationBuilder().setSourceNodeId(old.getSourceNodeId()).clearHomeNodeIds()
                        .addHomeNodeIds(old.getNodeId());
            }
        });
        SLOTS.remove(tx, key);
    }

    /**
     * The volumes that the slot has left on its former node. The old record also lists those that it has got since. If nothing is known of
     * that node, as after its removal, any of them may have been there.
     */
    private static List<String> leftBehind(View view, SlotVolumes old) {
        String nodeId = old.getLeftOnNodeId();
        List<String> recorded = DataRecord.copiesOn(view, nodeId).stream().map(Copy::name).toList();
        List<String> known = old.getVolumesList().stream()
                .filter(name -> recorded.contains(name) || ReportedVolumes.find(view, nodeId, name).isPresent())
                .toList();
        return known.isEmpty() ? old.getVolumesList() : known;
    }

    /** The slot's newest task, if it is off the recorded home. An old leader changed the home only once that task ran. */
    private static Optional<Task> leavingTask(View view, SlotVolumes old) {
        List<String> evicted =
                Stream.concat(SLOTS.withTerm(view, EVICTING).values().stream(), DataSlots.evicting(view).stream())
                        .flatMap(slot -> slot.getEvictedTaskIdsList().stream()).toList();
        return view.find(Table.TASKS, By.slot(old.getServiceId(), old.getSlot())).stream()
                .filter(task -> TaskFacts.isAlive(task) && Rejections.isOnNode(task) && !evicted.contains(task.getId()))
                .max(Comparator.comparing(task -> Times.of(task.getMeta().getCreatedAt())))
                .filter(task -> !task.getNodeId().equals(old.getNodeId()));
    }

    /** Converts the slot's home and its conflicting copy. The old record has room for one; further ones stay while it has that. */
    private static void convertHome(DataRecord record, SlotVolumes old, List<String> slots, boolean leftBehind) {
        if (old.getLeftOnNodeId().isEmpty()) {
            record.forget(slots);
        } else if (leftBehind) {
            Copy left = written(record, old.getLeftOnNodeId());
            if (left.state() == State.STALE) {
                left = Copy.of(left.stored().toBuilder().setState(State.CURRENT).clearId());
            }
            record.put(left.leftBy(slots));
        }
        if (!old.getNodeId().isEmpty()) {
            record.start(slots, written(record, old.getNodeId()));
        }
        for (String node : old.getReplacedOnNodeIdsList()) {
            record.on(node).ifPresent(copy -> record.put(copy.replacedFilesKept(true)));
        }
    }

    /** The node's copy, or a new written one without an engine: releases before 1.0.0 recorded no copies. */
    private static Copy written(DataRecord record, String nodeId) {
        return record.copies().stream().filter(copy -> copy.nodeId().equals(nodeId) && !copy.stored().getFormer())
                .findFirst()
                .or(() -> record.on(nodeId))
                .orElseGet(() -> record.onOrNew(nodeId).foundInEngine("").written()
                        .observedAs(NamedVolumes.isFolder(record.name()) ? Evidence.NOTHING : Evidence.EXISTS));
    }
}
