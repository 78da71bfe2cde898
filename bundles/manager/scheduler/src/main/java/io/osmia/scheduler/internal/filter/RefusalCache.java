package io.osmia.scheduler.internal.filter;

import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches, within one scheduling round, why no node passes a list of filters. Many groups may wait for the same reason,
 * and finding it takes a scan of all nodes. Used by one thread at a time.
 */
public final class RefusalCache {

    /** The summary for each list of filters. */
    private final Map<List<Filter>, String> reasons = new HashMap<>();
    private long changes;
    private @Nullable Boolean unusableDisk;

    /** Whether the disk of any node is nearly full. */
    public boolean hasUnusableDisk(TentativePlacement tentative) {
        if (unusableDisk == null) {
            unusableDisk = tentative.nodes().stream().anyMatch(NodeState::diskUnusable);
        }
        return unusableDisk;
    }

    /** Whether it is known that no node meets the conditions. */
    public boolean has(TentativePlacement tentative, Pipeline conditions) {
        update(tentative);
        return !reasons.isEmpty() && reasons.containsKey(conditions.filters());
    }

    /** The summary of why no node passes; empty when there are no nodes or one of them passes. */
    public String explain(TentativePlacement tentative, Pipeline conditions) {
        update(tentative);
        @Nullable String known = reasons.get(conditions.filters());
        if (known != null) {
            return known;
        }
        String reason = conditions.summary(tentative.nodes());
        if (!reason.isEmpty() && conditions.dependsOnNodesAlone()) {
            reasons.put(conditions.filters(), reason);
        }
        return reason;
    }

    private void update(TentativePlacement tentative) {
        if (changes != tentative.changes()) {
            reasons.clear();
            changes = tentative.changes();
        }
    }
}
