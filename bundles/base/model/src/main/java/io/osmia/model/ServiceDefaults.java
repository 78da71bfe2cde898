package io.osmia.model;

import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.time.Duration;

/** The values that take effect where the spec of a service sets none (rules 1.4.20 and 12.7). */
public final class ServiceDefaults {

    public static final Duration STOP_GRACE_PERIOD = Duration.ofSeconds(10);
    public static final Duration RESTART_DELAY = Duration.ofSeconds(5);

    /** How long an update watches a new task for failure. */
    public static final Duration MONITOR = Duration.ofSeconds(5);

    private ServiceDefaults() {}

    /** The service with the defaults filled in. Managers show this on request, and never store it. */
    public static Service insert(Service service) {
        Service.Builder filled = service.toBuilder();
        ServiceSpec.Builder spec = filled.getSpecBuilder();
        task(spec.getTaskBuilder());
        update(spec.hasUpdate(), spec.getUpdateBuilder());
        update(spec.hasRollback(), spec.getRollbackBuilder());
        if (!service.getSpec().hasRollback()) {
            spec.getRollbackBuilder().setOrderValue(spec.getUpdate().getOrderValue()); // rule 3.6.4
        }
        return filled.build();
    }

    private static void task(TaskSpec.Builder task) {
        if (task.hasContainer()) {
            container(task.getContainerBuilder());
        }
        if (!task.hasResources()) {
            task.getResourcesBuilder();
        }
        if (!task.hasPlacement()) {
            task.getPlacementBuilder();
        }
        restart(task.hasRestart(), task.getRestartBuilder());
    }

    private static void container(ContainerSpec.Builder container) {
        if (!container.hasStopGracePeriod()) {
            container.setStopGracePeriod(Times.of(STOP_GRACE_PERIOD));
        }
        if (!container.hasPullOptions()) {
            container.getPullOptionsBuilder();
        }
        if (!container.hasDnsConfig()) {
            container.getDnsConfigBuilder();
        }
    }

    /** A policy without a condition means NONE, so only its delay is filled in. */
    private static void restart(boolean given, RestartPolicy.Builder restart) {
        if (!given) {
            restart.setCondition(RestartPolicy.RestartCondition.ANY);
        }
        if (!restart.hasDelay()) {
            restart.setDelay(Times.of(RESTART_DELAY));
        }
    }

    private static void update(boolean given, UpdateConfig.Builder update) {
        if (!given) {
            update.setParallelism(1);
        }
        if (!update.hasMonitor()) {
            update.setMonitor(Times.of(MONITOR));
        }
    }
}
