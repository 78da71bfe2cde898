package io.osmia.raft.internal.apply;

import io.osmia.raft.RaftLimits;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.RaftConfig;
import java.util.List;

/**
 * The snapshot interval and the retention, from the cluster's {@code spec.raft} (rule 8.1), or from this manager's
 * limits when that is not set.
 *
 * @param interval applied entries between two snapshots; {@link #NEVER} when only a change of the log key or the alerts takes one
 * @param keptEntries entries that stay in the log behind a snapshot for slow followers
 * @param oldSnapshots snapshots that stay besides the newest
 */
record SnapshotSettings(long interval, long keptEntries, long oldSnapshots) {

    static final long NEVER = Long.MAX_VALUE;

    static SnapshotSettings of(View view, RaftLimits limits) {
        List<Cluster> clusters = view.find(Table.CLUSTERS, By.ALL);
        if (clusters.isEmpty() || !clusters.getFirst().getSpec().hasRaft()) {
            return new SnapshotSettings(limits.snapshotInterval(), limits.keptEntries(), 0);
        }
        RaftConfig spec = clusters.getFirst().getSpec().getRaft();
        long interval = bounded(spec.getSnapshotInterval());
        return new SnapshotSettings(
                interval == 0 ? NEVER : interval,
                bounded(spec.getLogEntriesForSlowFollowers()),
                bounded(spec.getKeepOldSnapshots()));
    }

    /** Converts an unsigned number of the protocol: a negative value stands for a number above {@code Long.MAX_VALUE}. */
    private static long bounded(long number) {
        return number < 0 ? Long.MAX_VALUE : number;
    }
}
