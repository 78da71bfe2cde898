package io.osmia.settings;

import io.osmia.model.Ownership;
import io.osmia.model.ServiceDefaults;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;

/** A file does not say whether a service that is not restarted, or only after a long delay, is meant to end; its exit code does. */
public final class OneShots {

    private OneShots() {}

    /** The end of a server is never a success. */
    public static boolean hasSucceeded(Task task) {
        Annotations service = task.getServiceAnnotations();
        RestartPolicy restart = task.getSpec().getRestart();
        return task.getStatus().getState() == TaskState.COMPLETE
                && (service.containsLabels(ServiceSettings.COMPOSE.key()) || !Ownership.stack(service).isEmpty())
                && task.getSpec().hasRestart()
                && (restart.getCondition() != RestartPolicy.RestartCondition.ANY
                        || Times.of(restart.getDelay()).compareTo(ServiceDefaults.RESTART_DELAY) > 0)
                && !isServer(task);
    }

    /** Whether the task has a port, a route or a health check. */
    public static boolean isServer(Task task) {
        return task.getEndpoint().getPortsCount() > 0
                || task.getServiceAnnotations().containsLabels(ServiceSettings.ROUTE.key())
                || task.getSpec().getContainer().getHealthcheck().getTestCount() > 1;
    }
}
