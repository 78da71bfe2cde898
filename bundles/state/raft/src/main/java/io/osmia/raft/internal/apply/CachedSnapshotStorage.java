package io.osmia.raft.internal.apply;

import java.io.File;
import java.io.IOException;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;

/** Remembers the newest snapshot. Ratis asks for it with each entry that it sends, and would look into the folder each time. */
final class CachedSnapshotStorage extends SimpleStateMachineStorage {

    private volatile @Nullable SingleFileSnapshotInfo latest;

    private volatile @Nullable File emptied;

    @Override
    public void init(RaftStorage storage) throws IOException {
        emptied = new File(storage.getStorageDir().getRoot(), "received");
        super.init(storage);
    }

    /**
     * The folder that Ratis replaces by the folder of a transfer. {@link ReceivedSnapshots} has emptied that one before, so the real
     * folder of the snapshots is never renamed.
     */
    @Override
    public @Nullable File getSnapshotDir() {
        return emptied;
    }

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
