package io.osmia.scheduler.internal.filter;

import io.osmia.scheduler.internal.cluster.Trial;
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

    /** Forgets everything: plugins may have changed. */
    public void clear() {
        reasons.clear();
    }

    /** Whether it is known that no node meets the conditions. */
    public boolean has(Trial trial, Pipeline conditions) {
        update(trial);
        return !reasons.isEmpty() && reasons.containsKey(conditions.filters());
    }

    /** The summary of why no node passes; empty when there are no nodes or one of them passes. */
    public String explain(Trial trial, Pipeline conditions) {
        update(trial);
        @Nullable String known = reasons.get(conditions.filters());
        if (known != null) {
            return known;
        }
        String reason = conditions.summary(trial.nodes());
        if (!reason.isEmpty() && conditions.dependsOnNodesAlone()) {
            reasons.put(conditions.filters(), reason);
        }
        return reason;
    }

    private void update(Trial trial) {
        if (changes != trial.changes()) {
            reasons.clear();
            changes = trial.changes();
        }
    }
}
