package io.osmia.localvolumes.internal;

import io.osmia.model.NodeSoftware;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.CopySlots;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.List;

/** The copies that a restore has replaced while their node was down. One with writes after the backup becomes unresolved (rule 4.9.17). */
record ReplacedCopies(View view, DataRecord record) {

    static boolean awaitsComparison(Copy copy) {
        return copy.state() == State.STALE && copy.stored().hasRestoredBackup();
    }

    /** @param before the copies before the restore */
    void note(List<Copy> before, VolumeOperation restore) {
        for (Copy copy : before) {
            boolean hadFiles = copy.state() == State.CURRENT || copy.state() == State.UNRESOLVED;
            if (hadFiles && record.present(copy).state() == State.STALE && wasDown(copy.nodeId(), restore)) {
                record.put(record.present(copy).comparisonDue(restore.getBackupTime()));
            }
        }
    }

    private boolean wasDown(String nodeId, VolumeOperation restore) {
        return view.get(Table.NODES, nodeId) instanceof Node node && !NodeSoftware.isStock(node)
                && (node.getStatus().getState() != NodeStatus.State.READY
                        || (restore.getSourceDown() && nodeId.equals(restore.getSourceNodeId())));
    }

    /** Compares the copy's last write with the backup, after each report of its node. One that cannot be measured counts as newer. */
    void compare(Copy copy) {
        if (!DataNodes.isInEngine(view, copy)) {
            reopen(copy);
        } else if (ReportedVolumes.find(view, copy.nodeId(), copy.name())
                .orElse(null) instanceof NodeVolume seen) {
            // Without the size, the time is only that of a sample.
            if (!seen.hasUsed()
                    || (seen.hasBytes()
                            && Times.of(seen.getUsed()).isAfter(Times.of(copy.stored().getRestoredBackup())))) {
                reopen(copy);
            } else if (seen.hasBytes()) {
                record.put(copy.foundNoNewer());
            }
        }
    }

    private void reopen(Copy copy) {
        if (record.homeOf(copy.stored().getGivenUpBy()).orElse(null) instanceof Copy current) {
            CopySlots slots = new CopySlots(view, current);
            String slot = copy.stored().getGivenUpBy();
            record.put(copy.foundNewer(slots.find(slot).map(slots::sharingWith).orElse(current.slots())));
        }
    }
}
