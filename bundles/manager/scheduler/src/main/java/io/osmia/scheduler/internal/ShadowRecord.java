package io.osmia.scheduler.internal;

import io.osmia.wire.osmia.ListShadowDecisionsResponse;
import io.osmia.wire.osmia.ShadowDifference;
import io.osmia.wire.osmia.ShadowTotal;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The latest differences between strategies and their shadows, and totals for each service. Thread-safe. */
final class ShadowRecord {

    private static final int MOST_DIFFERENCES = 1_000;
    private static final int MOST_TOTALS = 10_000;

    private final Object lock = new Object();
    // guarded by lock
    private final ArrayDeque<ShadowDifference> differences = new ArrayDeque<>();
    // guarded by lock; in the order of their last decisions
    private final Map<Pair, ShadowTotal> totals = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * Two strategies for a service.
     *
     * @param strategy the one that places its tasks
     */
    record Pair(String serviceId, String serviceName, String strategy, String shadow) {}

    /** Records a comparison of this number of tasks, with its differences. */
    void compared(Pair pair, int tasks, List<ShadowDifference> different) {
        synchronized (lock) {
            ShadowTotal.Builder total = total(pair).clearProblem();
            long differing = different.stream().mapToLong(ShadowDifference::getTasks).sum();
            total.setTasks(total.getTasks() + tasks).setDifferent(total.getDifferent() + differing);
            keep(pair, total);
            differences.addAll(different);
            while (differences.size() > MOST_DIFFERENCES) {
                differences.removeFirst();
            }
        }
    }

    /** Records why the shadow could not decide. */
    void failed(Pair pair, String problem) {
        synchronized (lock) {
            keep(pair, total(pair).setProblem(problem));
        }
    }

    private void keep(Pair pair, ShadowTotal.Builder total) {
        totals.put(pair, total.build());
        if (totals.size() > MOST_TOTALS) {
            totals.remove(totals.keySet().iterator().next());
        }
    }

    private ShadowTotal.Builder total(Pair pair) {
        return totals.getOrDefault(
                pair,
                ShadowTotal.newBuilder()
                        .setServiceId(pair.serviceId())
                        .setServiceName(pair.serviceName())
                        .setStrategy(pair.strategy())
                        .setShadow(pair.shadow())
                        .build())
                .toBuilder();
    }

    ListShadowDecisionsResponse list(String serviceId) {
        ListShadowDecisionsResponse.Builder list = ListShadowDecisionsResponse.newBuilder();
        synchronized (lock) {
            totals.values().stream()
                    .filter(total -> serviceId.isEmpty() || total.getServiceId().equals(serviceId))
                    .forEach(list::addTotals);
            differences.stream()
                    .filter(difference -> serviceId.isEmpty() || difference.getServiceId().equals(serviceId))
                    .forEach(list::addDifferences);
        }
        return list.build();
    }
}
