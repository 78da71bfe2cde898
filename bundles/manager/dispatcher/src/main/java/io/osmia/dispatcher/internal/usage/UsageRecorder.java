package io.osmia.dispatcher.internal.usage;

import io.osmia.model.TaskFacts;
import io.osmia.roles.Clock;
import io.osmia.roles.ClusterUsage;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.ListUsageRequest;
import io.osmia.wire.osmia.TaskUsage;
import io.osmia.wire.osmia.UsageSample;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Measures the running tasks for the charts of the dashboard. Without a recent request it reads at most one task a second on
 * average, in the whole cluster. Thread-safe.
 */
final class UsageRecorder {

    static final Duration PERIOD = Duration.ofSeconds(20);
    private static final Duration IDLE_PERIOD = Duration.ofMinutes(1);
    private static final Duration AFTER_LAST_REQUEST = Duration.ofHours(1);
    /** Larger clusters have no history. */
    private static final int MOST_TASKS = 1000;
    /** More would leave less than two samples in ten minutes. */
    private static final int MOST_IDLE_TASKS = 300;

    private final Store store;
    private final ClusterUsage usage;
    private final Clock clock;
    private final boolean onDemand;
    private final UsageHistory history = new UsageHistory();
    /** What others have measured since the last round. */
    private final Map<String, TaskUsage> offered = new ConcurrentHashMap<>();
    private volatile Instant idleFrom = Instant.MIN;
    /** Only the caller of {@link #recordIfDue} uses it. */
    private Instant lastRound;

    /** @param onDemand whether it reads nothing without a recent request */
    UsageRecorder(Store store, ClusterUsage usage, Clock clock, boolean onDemand) {
        this.store = store;
        this.usage = usage;
        this.clock = clock.steady();
        this.onDemand = onDemand;
        this.lastRound = this.clock.now();
    }

    /** @param visible only the services in this view count */
    List<UsageSample> history(ListUsageRequest request, View visible) {
        idleFrom = clock.now().plus(AFTER_LAST_REQUEST);
        Set<String> services = Set.copyOf(request.getServiceIdsList());
        Set<String> nodes = Set.copyOf(request.getNodeIdsList());
        return history.sums(clock.now(),
                reading -> (services.contains(reading.serviceId()) || nodes.contains(reading.nodeId()))
                        && visible.get(Table.SERVICES, reading.serviceId()) != null);
    }

    /** The next round uses these figures. A measurement of its own would shorten the span of the autoscaler's next average. */
    void offer(Map<String, TaskUsage> measured) {
        if (measured.size() <= MOST_TASKS) {
            offered.putAll(measured);
        }
    }

    void recordIfDue() {
        // The size of this list comes from an index, without reading a task.
        List<Task> running = store.view().find(Table.TASKS, By.observed(TaskState.RUNNING));
        boolean idle = clock.now().isAfter(idleFrom);
        if ((idle && onDemand) || running.isEmpty() || running.size() > (idle ? MOST_IDLE_TASKS : MOST_TASKS)) {
            offered.clear();
        } else if (!idle
                || lastRound.until(clock.now()).toSeconds() >= Math.max(IDLE_PERIOD.toSeconds(), running.size())) {
            record(running.stream().filter(task -> TaskFacts.isRunning(task) && !task.getServiceId().isEmpty())
                    .toList());
        }
    }

    private void record(List<Task> tasks) {
        lastRound = clock.now();
        Map<String, TaskUsage> measured = new HashMap<>(offered);
        offered.clear();
        measured.putAll(
                usage.measure(tasks.stream().filter(task -> !measured.containsKey(task.getId())).toList(), Set.of()));
        history.add(lastRound, tasks, measured);
    }
}
