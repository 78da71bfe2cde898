package io.osmia.agent.internal.task;

import io.osmia.api.executor.Workload;
import io.osmia.settings.HostAccessLabels;
import io.osmia.settings.workload.Workloads;
import io.osmia.wire.swarmkit.Task;
import java.util.Optional;
import java.util.Set;

/** Checks the host access of a task against its executor, and translates it (rule 4.2.5). */
final class HostAccessMapping {

    private HostAccessMapping() {}

    /**
     * Why the executor refuses the task's host access. The scheduler has checked it too, but the node's settings may
     * have changed since.
     */
    static Optional<String> refusal(Task task, Set<String> honours) {
        try {
            return HostAccessLabels.of(task.getSpec())
                    .refusal(HostAccessLabels.permissions(honours), task.getAssignedGenericResourcesList());
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** The workload with the access that the labels of the task ask for. */
    static Workload addTo(Workload workload, Task task) {
        if (!HostAccessLabels.isUsed(task.getSpec())) {
            return workload;
        }
        try {
            HostAccessLabels labels = HostAccessLabels.of(task.getSpec());
            return Workloads.withHostAccess(workload, labels, labels.devices(task.getAssignedGenericResourcesList()));
        } catch (IllegalArgumentException e) {
            // Only a task that runs already can have invalid labels: refusal() rejects a new one. It was started without that access.
            return workload;
        }
    }
}
