package io.osmia.localdata.internal;

import io.osmia.data.DataMigration;
import io.osmia.data.DataNodes;
import io.osmia.data.DataRecord;
import io.osmia.data.DataSlots;
import io.osmia.data.DataUsers;
import io.osmia.data.ReportedVolumes;
import io.osmia.model.DataCopy;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.DataMark;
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
public record DataUpkeep(Tx tx) {

    /** The node's records, for its marks. */
    public static List<LocalData> toTell(View view, String nodeId) {
        List<LocalData> told = new ArrayList<>();
        Collection<LocalData> copies = DataRecord.copiesOn(view, nodeId);
        boolean oneEngine = copies.stream()
                .noneMatch(copy -> !DataNodes.isInEngine(view, copy) && new DataUsers(view, copy).isInUse());
        for (LocalData copy : copies) {
            if (DataNodes.isInEngine(view, copy)) {
                DataRecord record = new DataRecord(view, copy.getName());
                boolean disputed = copy.getMissedByCount() > 0 || ReplacedCopies.awaitsComparison(copy)
                        || copy.getUsersList().stream().anyMatch(user -> !record.missedBy(user).isEmpty());
                told.add(copy.toBuilder().clearUsers().clearMissedBy().setDisputed(disputed)
                        .setSoleEngine(oneEngine && copy.getUsersCount() > 0).build());
            }
        }
        return told;
    }

    /**
     * Records the volume of a single container. The copy lists no user, since no command could move the container with it. A volume
     * with a mark is left to {@link #recognize}.
     */
    public void mountedByContainer(String nodeId, String name) {
        if (!DataMigration.isPending(tx)
                && ReportedVolumes.find(tx, nodeId, name).filter(NodeVolume::hasMark).isEmpty()) {
            DataRecord.change(tx, name, record -> record.put(record.onOrNew(nodeId).toBuilder()));
        }
    }

    /** Takes over a node's list of its volumes. */
    public void report(String nodeId, NodeVolumeList list) {
        DataMigration.convertReport(tx, nodeId);
        ReportedVolumes.put(tx, nodeId, list);
        if (DataMigration.isPending(tx) || !List.of("", DataNodes.engine(tx, nodeId)).contains(list.getEngine())) {
            return;
        }
        for (NodeVolume seen : list.getVolumesList()) {
            if (seen.hasMark()) {
                DataRecord.change(tx, seen.getName(), record -> recognize(record, nodeId));
            }
        }
        for (LocalData copy : DataRecord.copiesOn(tx, nodeId)) {
            if (DataNodes.isInEngine(tx, copy)) {
                DataRecord.change(tx, copy.getName(), record -> ReportedVolumes.find(tx, nodeId, copy.getName())
                        .ifPresentOrElse(seen -> present(record, copy, seen), () -> absent(record, copy)));
            }
        }
        DataRecord.copiesOn(tx, nodeId).stream().filter(ReplacedCopies::awaitsComparison)
                .forEach(copy -> DataRecord.change(tx, copy.getName(),
                        record -> new ReplacedCopies(tx, record).compare(copy)));
    }

    private void present(DataRecord record, LocalData known, NodeVolume seen) {
        LocalData.Builder next = known.toBuilder();
        boolean marked =
                seen.getMark().getId().equals(known.getId()) && seen.getMark().getGeneration() == known.getGeneration();
        if (marked || (known.getWritten() && known.getEvidence() == Evidence.NOTHING)) {
            next.setWritten(true).setEvidence(marked ? Evidence.MARKED : Evidence.EXISTS);
        }
        if (known.getEngine().isEmpty() && !NamedVolumes.isFolder(known.getName())) {
            record.remove(known);
            next.setEngine(DataNodes.engine(tx, known.getNodeId()));
        }
        LocalData copy = record.put(next);
        if (DataCopy.showsLoss(seen.getMark(), copy)) {
            record.vanished(copy);
        } else if (marked && copy.getState() == State.LOST) {
            record.returned(copy, copy.getNodeId());
        }
    }

    /** A report may be older than a copy that no earlier one had, and only lists the folders that the node has been told. */
    private void absent(DataRecord record, LocalData copy) {
        if (NamedVolumes.isFolder(copy.getName()) || copy.getState() == State.LOST) {
            return;
        }
        if (new DataUsers(tx, copy).isInUse()) {
            if (copy.getEvidence() == Evidence.MARKED) {
                record.vanished(copy);
            }
        } else if (new DataGroup(tx, List.of(copy)).tasks().findAny().isEmpty()
                && new DataUsers(tx, copy).present().isEmpty()
                && DataSlots.operations(tx, List.of(copy.getNodeId()), List.of(copy.getName())).isEmpty()) {
            record.remove(copy);
        }
    }

    /**
     * Follows the mark of a volume for which the node has no current record. Either a removed machine has joined again, or the
     * cluster's state went back to a backup from before a move.
     */
    private void recognize(DataRecord record, String nodeId) {
        DataMark mark = ReportedVolumes.find(tx, nodeId, record.name()).map(NodeVolume::getMark)
                .orElse(DataMark.getDefaultInstance());
        Optional<LocalData> own = record.on(nodeId);
        if (mark.getFormer()
                || own.filter(copy -> copy.getState() != State.STALE || copy.getGeneration() >= mark.getGeneration())
                        .isPresent()) {
            return;
        }
        for (LocalData copy : record.copies()) {
            if (copy.getState() == State.STALE || !copy.getId().equals(mark.getId())) {
                continue;
            }
            if (mark.getGeneration() > copy.getGeneration()) {
                DataGroup outdated = new DataGroup(tx, List.of(copy));
                outdated.slots().stream().findFirst()
                        .ifPresent(user -> new SlotEdits(tx, user).evict(outdated.tasks()));
                // The generation stays that of the mark, so that a still newer copy on a third node wins later.
                record.transfer(copy, record.onOrNew(nodeId), mark.getGeneration());
            } else if (mark.getGeneration() == copy.getGeneration() && tx.get(Table.NODES, copy.getNodeId()) == null) {
                record.returned(copy, nodeId);
            }
        }
        record.on(nodeId).filter(copy -> DataCopy.showsLoss(mark, copy)).ifPresent(record::vanished);
    }

    /** The removal of a node answers no question: its copy stays in the record until a command gives it up. */
    void nodeRemoved(LocalData known) {
        DataRecord.change(tx, known.getName(), record -> {
            if (!record.copies().contains(known)) {
                return; // the tracker hears of that change
            }
            if (known.getState() == State.STALE || (!known.getWritten() && known.getAssignments() == 0)) {
                record.remove(known);
            } else {
                record.vanished(known);
                ReportedVolumes.nodesWith(tx, known.getName()).forEach(node -> recognize(record, node));
            }
        });
    }
}
