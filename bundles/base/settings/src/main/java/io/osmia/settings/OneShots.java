package io.osmia.settings;

import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;

/** A Compose file does not say whether a service without {@code restart} is meant to end; its exit code does. */
public final class OneShots {

    private OneShots() {}

    /** The end of a server is never a success. */
    public static boolean hasSucceeded(Task task) {
        return task.getStatus().getState() == TaskState.COMPLETE
                && task.getServiceAnnotations().containsLabels(ServiceSettings.COMPOSE.key())
                && task.getSpec().hasRestart()
                && task.getSpec().getRestart().getCondition() != RestartPolicy.RestartCondition.ANY
                && !isServer(task);
    }

    /** Whether the task has a port, a route or a health check. */
    public static boolean isServer(Task task) {
        return task.getEndpoint().getPortsCount() > 0
                || task.getServiceAnnotations().containsLabels(ServiceSettings.ROUTE.key())
                || task.getSpec().getContainer().getHealthcheck().getTestCount() > 1;
    }
}
