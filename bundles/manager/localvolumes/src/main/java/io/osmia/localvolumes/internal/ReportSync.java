package io.osmia.localvolumes.internal;

import io.osmia.model.DataCopy;
import io.osmia.model.Rejections;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.CopySlots;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.DataUse;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.LeftFiles;
import io.osmia.wire.osmia.DataMark;
import io.osmia.wire.osmia.LocalData.Content;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Brings the records of local data up to date with the reports and the removals of nodes, within one transaction. */
public record ReportSync(Tx tx) {

    /** The records that the node needs to write its markers, and the folders that it may have had under a former id. */
    public static List<LocalData> toTell(View view, String nodeId) {
        List<LocalData> told = new ArrayList<>();
        Collection<Copy> copies = DataRecord.copiesOn(view, nodeId);
        boolean oneEngine = copies.stream()
                .noneMatch(copy -> !DataNodes.isInEngine(view, copy) && new CopySlots(view, copy).isInUse());
        for (Copy copy : copies) {
            if (DataNodes.isInEngine(view, copy)) {
                DataRecord record = new DataRecord(view, copy.name());
                boolean disputed = !copy.divergedSlots().isEmpty() || ReplacedCopies.awaitsComparison(copy)
                        || copy.slots().stream().anyMatch(slot -> !record.conflictsOf(slot).isEmpty());
                told.add(copy.toOrder(disputed, oneEngine && !copy.slots().isEmpty()));
            }
        }
        DataRecord.foldersOfRemovedNodes(view).forEach(copy -> told.add(copy.toOrder(false, false)));
        return told;
    }

    /**
     * Records the volume of a single container. The copy lists no slot, since no command could move the container with it. A volume
     * with a marker is left to {@link #recognize}.
     */
    public void mountedByContainer(String nodeId, String name) {
        if (ReportedVolumes.find(tx, nodeId, name).filter(NodeVolume::hasMark).isEmpty()) {
            DataRecord.change(tx, name, record -> record.put(record.onOrNew(nodeId)));
        }
    }

    /** Takes over a node's list of its volumes. */
    public void report(String nodeId, NodeVolumeList list) {
        ReportedVolumes.put(tx, nodeId, list);
        if (!List.of("", ReportedVolumes.engine(tx, nodeId)).contains(list.getEngine())) {
            return;
        }
        for (NodeVolume seen : list.getVolumesList()) {
            if (seen.hasMark()) {
                DataRecord.change(tx, seen.getName(), record -> recognize(record, nodeId));
            }
        }
        for (Copy copy : DataRecord.copiesOn(tx, nodeId)) {
            if (DataNodes.isInEngine(tx, copy)) {
                DataRecord.change(tx, copy.name(), record -> ReportedVolumes.find(tx, nodeId, copy.name())
                        .ifPresentOrElse(seen -> present(record, copy, seen), () -> absent(record, copy)));
            }
        }
        DataRecord.copiesOn(tx, nodeId).stream().filter(ReplacedCopies::awaitsComparison)
                .forEach(copy -> DataRecord.change(tx, copy.name(),
                        record -> new ReplacedCopies(tx, record).compare(copy)));
    }

    private void present(DataRecord record, Copy known, NodeVolume seen) {
        Copy copy = known.reportedAs(seen);
        boolean marked =
                seen.getMark().getId().equals(known.id()) && seen.getMark().getGeneration() == known.generation();
        if (marked || (known.isWritten() && known.observed() == Evidence.NOTHING)) {
            copy = copy.written().observedAs(marked ? Evidence.MARKED : Evidence.EXISTS);
        }
        if (known.engine().isEmpty() && !NamedVolumes.isFolder(known.name())) {
            record.remove(known);
            copy = copy.foundInEngine(ReportedVolumes.engine(tx, known.nodeId()));
        }
        record.put(copy);
        if (DataCopy.showsLoss(seen.getMark(), copy.stored())) {
            record.put(copy.vanished());
        } else if (marked && copy.state() == State.LOST) {
            record.returned(copy, copy.nodeId());
        } else if (seen.getEmpty() && copy.state() == State.UNRESOLVED && isWorthless(copy)
                && DataNodes.tasksMounting(tx, copy.nodeId(), List.of(copy.name()))
                        .noneMatch(task -> Rejections.isOnNode(task) || LeftFiles.is(task.getStatus()))) {
            record.remove(copy);
        }
    }

    /** Whether the copy has had no files, and no slot would wait for it. */
    private boolean isWorthless(Copy copy) {
        CopySlots slots = new CopySlots(tx, copy);
        return copy.content() == Content.EMPTY
                && copy.allSlots().stream().flatMap(slot -> slots.find(slot).stream()).noneMatch(DataUse::stays);
    }

    /** Handles a copy that the report lacks. That is no loss for a copy that is newer than the report, nor for a bind mount. */
    private void absent(DataRecord record, Copy copy) {
        if (NamedVolumes.isFolder(copy.name()) || copy.state() == State.LOST) {
            return;
        }
        if (new CopySlots(tx, copy).isInUse()) {
            if (copy.observed() == Evidence.MARKED && !isWorthless(copy)) {
                record.put(copy.vanished());
            }
        } else if (new DataGroup(tx, List.of(copy)).tasks().findAny().isEmpty()
                && new CopySlots(tx, copy).present().isEmpty()
                && DataSlots.operations(tx, List.of(copy.nodeId()), List.of(copy.name())).isEmpty()) {
            record.remove(copy);
        }
    }

    /**
     * Follows the marker of a volume for which the node has no current record. Either a removed machine has joined again, or the
     * cluster's state went back to a backup from before a move.
     */
    private void recognize(DataRecord record, String nodeId) {
        DataMark marker = ReportedVolumes.find(tx, nodeId, record.name()).map(NodeVolume::getMark)
                .orElse(DataMark.getDefaultInstance());
        Optional<Copy> own = record.on(nodeId);
        if (marker.getFormer()
                || own.filter(copy -> copy.state() != State.STALE || copy.generation() >= marker.getGeneration())
                        .isPresent()) {
            return;
        }
        for (Copy copy : record.copies()) {
            if (copy.state() == State.STALE || !copy.id().equals(marker.getId())) {
                continue;
            }
            if (marker.getGeneration() > copy.generation()) {
                DataGroup outdated = new DataGroup(tx, List.of(copy));
                outdated.slots().stream().findFirst()
                        .ifPresent(slot -> new SlotEdits(tx, slot).evict(outdated.tasks()));
                // The generation stays that of the marker, so that a still newer copy on a third node wins later.
                record.transfer(copy, record.onOrNew(nodeId), marker.getGeneration());
            } else if (marker.getGeneration() == copy.generation() && tx.get(Table.NODES, copy.nodeId()) == null) {
                record.returned(copy, nodeId);
            }
        }
        record.on(nodeId).filter(copy -> DataCopy.showsLoss(marker, copy.stored())).map(Copy::vanished)
                .ifPresent(record::put);
    }

    /** Makes the copy of a removed node lost if it may have had data. It stays in the record until a command gives it up. */
    void nodeRemoved(Copy known) {
        DataRecord.change(tx, known.name(), record -> {
            if (!record.copies().contains(known)) {
                return; // the tracker hears of that change
            }
            if (known.state() == State.STALE || !known.mayHaveFiles() || isWorthless(known)) {
                record.remove(known);
            } else {
                record.put(known.vanished());
                ReportedVolumes.nodesWith(tx, known.name()).forEach(node -> recognize(record, node));
            }
        });
    }
}
