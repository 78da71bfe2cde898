package io.osmia.orchestrator.internal.service;

import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.wire.swarmkit.Service;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Large diffs that are carried out in several steps, so that other services are handled in between. A diff is computed
 * once from all tasks of its service, so each step costs only its own changes. It is dropped when the spec changes.
 */
final class DiffsInProgress {

    private record Begun(Service asked, TaskDiff diff, int next) {}

    private final SortedMap<String, Begun> begun = new TreeMap<>();

    /**
     * Stores the diff if it has more than one step.
     *
     * @param asked the service as it is now
     * @return the first step
     */
    TaskDiff begin(String serviceId, Service asked, TaskDiff diff) {
        if (diff.steps() <= 1) {
            return diff;
        }
        begun.put(serviceId, new Begun(asked, diff, 1));
        return diff.step(0);
    }

    /** The next step of the service's diff; empty when there is none, or the service has changed since. */
    Optional<TaskDiff> next(String serviceId, Service asked) {
        Begun current = begun.remove(serviceId);
        if (current == null || !sameDemand(current.asked(), asked) || current.next() >= current.diff().steps()) {
            return Optional.empty();
        }
        begun.put(serviceId, new Begun(asked, current.diff(), current.next() + 1));
        return Optional.of(current.diff().step(current.next()));
    }

    /**
     * Whether a diff for one service is valid for the other. The job status counts, since the next iteration of a job
     * may have the same spec.
     */
    private static boolean sameDemand(Service one, Service other) {
        return one.getSpec().equals(other.getSpec())
                && one.getJobStatus().equals(other.getJobStatus());
    }

    boolean has(String serviceId) {
        return begun.containsKey(serviceId);
    }

    void drop(String serviceId) {
        begun.remove(serviceId);
    }

    void clear() {
        begun.clear();
    }
}
