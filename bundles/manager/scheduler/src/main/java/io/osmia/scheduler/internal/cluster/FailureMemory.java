package io.osmia.scheduler.internal.cluster;

import io.osmia.model.Rejections;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Recent failures of services on nodes (rule 4.2.3). Built from commits only, so a new leader starts without any. */
public final class FailureMemory {

    static final Duration WINDOW = Duration.ofMinutes(5);

    /** Times of failures, by service version and node id. */
    private final Map<FailureKey, Map<String, ArrayDeque<Instant>>> failures = new HashMap<>();
    private @Nullable Instant purged;

    /** Records the end of a task if it failed on the node; a rejection by a manager does not count (rule 4.2.3). */
    public void ended(String nodeId, Task task, Instant now) {
        TaskState state = task.getStatus().getState();
        boolean failed = state == TaskState.FAILED || state == TaskState.REJECTED;
        if (!failed || Rejections.byManager(task)) {
            return;
        }
        purge(now);
        failures.computeIfAbsent(FailureKey.of(task), any -> new TreeMap<>())
                .computeIfAbsent(nodeId, id -> new ArrayDeque<>())
                .add(now);
    }

    /** Number of failures in the last five minutes. */
    public int recent(String nodeId, FailureKey key, Instant now) {
        @Nullable Map<String, ArrayDeque<Instant>> nodes = failures.get(key);
        @Nullable ArrayDeque<Instant> times = nodes == null ? null : nodes.get(nodeId);
        if (times == null) {
            return 0;
        }
        forget(times, now);
        return times.size();
    }

    /** Ids of all nodes with recent failures, and perhaps of some with older ones. */
    public Set<String> nodes(FailureKey key) {
        @Nullable Map<String, ArrayDeque<Instant>> nodes = failures.get(key);
        return nodes == null ? Set.of() : nodes.keySet();
    }

    private void purge(Instant now) {
        if (purged != null && now.isBefore(purged.plus(WINDOW))) {
            return;
        }
        purged = now;
        failures.values().forEach(nodes -> {
            nodes.values().forEach(times -> forget(times, now));
            nodes.values().removeIf(ArrayDeque::isEmpty);
        });
        failures.values().removeIf(Map::isEmpty);
    }

    private static void forget(ArrayDeque<Instant> times, Instant now) {
        Instant since = now.minus(WINDOW);
        while (!times.isEmpty() && !times.getFirst().isAfter(since)) {
            times.removeFirst();
        }
    }
}
