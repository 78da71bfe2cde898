package io.osmia.autoscaler.internal;

import io.osmia.model.TaskFacts;
import io.osmia.settings.Autoscale;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.List;

/**
 * A request to measure the load of a service.
 *
 * @param tasks its tasks that are meant to run and have a node
 * @param serving how many of them are up, and so share the load
 * @param fresh whether other tasks are up than at the last probe. The load was then shared differently for a part of the
 *     period, so averages have to begin now
 */
public record Probe(Service service, Autoscale settings, List<Task> tasks, int serving, boolean fresh) {

    long replicas() {
        return service.getSpec().getReplicated().getReplicas();
    }

    /** The tasks whose usage counts. An overloaded one may fail its readiness probe, so that does not matter. */
    List<Task> running() {
        return tasks.stream().filter(TaskFacts::isRunning).toList();
    }
}
