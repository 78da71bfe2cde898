package io.osmia.localdata.internal;

import io.osmia.data.DataNodes;
import io.osmia.data.DataRecord;
import io.osmia.data.DataUsers;
import io.osmia.data.ReportedVolumes;
import io.osmia.model.FeatureLevel;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.List;

/** The copies that a restore has replaced while their node was down. One with writes after the backup becomes unresolved (rule 4.9.17). */
record ReplacedCopies(View view, DataRecord record) {

    /** From this feature level on, nodes report the last write of a disputed copy. */
    private static final int MEASURING_LEVEL = 6;

    static boolean awaitsComparison(LocalData copy) {
        return copy.getState() == State.STALE && copy.hasRestoredBackup();
    }

    /** @param before the copies before the restore */
    void note(List<LocalData> before, VolumeOperation restore) {
        for (LocalData copy : before) {
            boolean hadFiles = copy.getState() == State.CURRENT || copy.getState() == State.UNRESOLVED;
            if (hadFiles && record.present(copy).getState() == State.STALE && wasDown(copy.getNodeId(), restore)) {
                record.put(record.present(copy).toBuilder().setRestoredBackup(restore.getBackupTime()));
            }
        }
    }

    private boolean wasDown(String nodeId, VolumeOperation restore) {
        return view.get(Table.NODES, nodeId) instanceof Node node && !FeatureLevel.isBelow(node, MEASURING_LEVEL)
                && (node.getStatus().getState() != NodeStatus.State.READY
                        || (restore.getSourceDown() && nodeId.equals(restore.getSourceNodeId())));
    }

    /** Called after each report of the copy's node. A copy that the node cannot measure may be newer. */
    void compare(LocalData copy) {
        if (!DataNodes.isInEngine(view, copy)) {
            reopen(copy);
        } else if (ReportedVolumes.find(view, copy.getNodeId(), copy.getName())
                .orElse(null) instanceof NodeVolume seen) {
            // Without the size, the time is only that of a sample.
            if (!seen.hasUsed()
                    || (seen.hasBytes() && Times.of(seen.getUsed()).isAfter(Times.of(copy.getRestoredBackup())))) {
                reopen(copy);
            } else if (seen.hasBytes()) {
                record.put(copy.toBuilder().clearRestoredBackup());
            }
        }
    }

    private void reopen(LocalData copy) {
        if (record.usedBy(copy.getGivenUpBy()).orElse(null) instanceof LocalData current) {
            DataUsers users = new DataUsers(view, current);
            record.foundNewer(copy,
                    users.find(copy.getGivenUpBy()).map(users::sharingWith).orElse(current.getUsersList()));
        }
    }
}
