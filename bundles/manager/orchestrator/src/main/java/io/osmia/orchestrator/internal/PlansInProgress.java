package io.osmia.orchestrator.internal;

import io.osmia.wire.swarmkit.Service;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Large plans that are carried out in several steps, so that other services are handled in between. A plan is computed
 * once from all tasks of its service, so each step costs only its own changes. It is dropped when the spec changes.
 */
final class PlansInProgress {

    private record Begun(Service asked, Plan plan, int next) {}

    private final SortedMap<String, Begun> begun = new TreeMap<>();

    /**
     * Stores the plan if it has more than one step.
     *
     * @param asked the service as it is now
     * @return the first step
     */
    Plan begin(String serviceId, Service asked, Plan plan) {
        if (plan.steps() <= 1) {
            return plan;
        }
        begun.put(serviceId, new Begun(asked, plan, 1));
        return plan.step(0);
    }

    /** The next step of the service's plan; empty when there is none, or the service has changed since. */
    Optional<Plan> next(String serviceId, Service asked) {
        Begun current = begun.remove(serviceId);
        if (current == null || !sameDemand(current.asked(), asked) || current.next() >= current.plan().steps()) {
            return Optional.empty();
        }
        begun.put(serviceId, new Begun(asked, current.plan(), current.next() + 1));
        return Optional.of(current.plan().step(current.next()));
    }

    /**
     * Whether a plan for one service is valid for the other. The job status counts, since the next iteration of a job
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
