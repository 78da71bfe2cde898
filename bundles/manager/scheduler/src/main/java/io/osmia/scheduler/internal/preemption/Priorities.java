package io.osmia.scheduler.internal.preemption;

import io.osmia.wire.swarmkit.Task;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The priorities of the services. A task has the present priority of its service, so no two can displace each other. */
public final class Priorities {

    /** Without the services that have the default. */
    private final Map<String, Integer> byService = new HashMap<>();
    private final SortedMap<Integer, Integer> counts = new TreeMap<>();
    /** Ids of the services whose tasks were not allowed to give way. */
    private final Set<String> vetoing = new HashSet<>();

    public int of(String serviceId) {
        return byService.isEmpty() ? 0 : byService.getOrDefault(serviceId, 0);
    }

    /** Returns whether the priority has changed. */
    public boolean set(String serviceId, int priority) {
        int former = of(serviceId);
        if (former == priority) {
            return false;
        }
        byService.remove(serviceId);
        counts.computeIfPresent(former, (_, count) -> count == 1 ? null : count - 1);
        if (priority != 0) {
            byService.put(serviceId, priority);
            counts.merge(priority, 1, Integer::sum);
        }
        return true;
    }

    /** Whether the task has a service, and another service may have a lower priority. */
    public boolean outranksAny(Task task) {
        return !counts.isEmpty() && !task.getServiceId().isEmpty()
                && of(task.getServiceId()) > Math.min(0, counts.firstKey());
    }

    void noteVeto(String serviceId) {
        vetoing.add(serviceId);
    }

    /** Whether the service has prevented a preemption since the last call. Pending tasks then need a retry when it or its tasks change. */
    public boolean takeVeto(String serviceId) {
        return !vetoing.isEmpty() && vetoing.remove(serviceId);
    }

    public void clear() {
        byService.clear();
        counts.clear();
        vetoing.clear();
    }
}
