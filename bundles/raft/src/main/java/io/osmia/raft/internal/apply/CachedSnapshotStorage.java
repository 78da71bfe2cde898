package io.osmia.raft.internal.apply;

import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;

/** Remembers the newest snapshot. Ratis asks for it with each entry that it sends, and would look into the folder each time. */
final class CachedSnapshotStorage extends SimpleStateMachineStorage {

    private volatile @Nullable SingleFileSnapshotInfo latest;

    @Override
    public @Nullable SingleFileSnapshotInfo updateLatestSnapshot(@Nullable SingleFileSnapshotInfo found) {
        SingleFileSnapshotInfo updated = super.updateLatestSnapshot(found);
        latest = updated;
        return updated;
    }

    @Override
    public @Nullable SingleFileSnapshotInfo getLatestSnapshot() {
        return latest;
    }
}
