package io.osmia.orchestrator.internal;

import io.osmia.wire.HostPorts;
import io.osmia.wire.ServiceDefaults;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;

/**
 * How a service wants to be updated (rules 3.6.4, 12.7).
 *
 * @param rollback whether this is a rollback
 * @param parallelism slots at a time; 0 for all
 * @param delay between two slots of one worker
 * @param action what to do when too many new tasks fail
 * @param monitor how long after it began to run a new task's end counts as a failure, at least; see {@link #watch}
 * @param maxFailureRatio failures per slot that are accepted
 * @param startFirst whether the new task runs before the old one is stopped
 */
record UpdateRules(
        boolean rollback,
        long parallelism,
        Duration delay,
        UpdateConfig.FailureAction action,
        Duration monitor,
        float maxFailureRatio,
        boolean startFirst) {

    private static final UpdateConfig DEFAULT =
            UpdateConfig.newBuilder().setParallelism(1).build();

    static UpdateRules of(Service service) {
        boolean rollback = service.getUpdateStatus().getState() == UpdateStatus.UpdateState.ROLLBACK_STARTED;
        UpdateConfig config = config(service, rollback);
        return new UpdateRules(
                rollback,
                config.getParallelism(),
                Times.of(config.getDelay()),
                config.getFailureAction(),
                config.hasMonitor() ? Times.of(config.getMonitor()) : ServiceDefaults.MONITOR,
                config.getMaxFailureRatio(),
                config.getOrder() == UpdateConfig.UpdateOrder.START_FIRST && !takesPlace(service));
    }

    /** Whether a new task needs what the old one has on the same node, and can never run beside it. */
    private static boolean takesPlace(Service service) {
        return service.getSpec().hasGlobal()
                && !HostPorts.of(service.getSpec().getEndpoint()).isEmpty();
    }

    private static UpdateConfig config(Service service, boolean rollback) {
        if (rollback) {
            return service.getSpec().hasRollback() ? service.getSpec().getRollback() : DEFAULT;
        }
        return service.getSpec().hasUpdate() ? service.getSpec().getUpdate() : DEFAULT;
    }

    /**
     * How long a new task is watched from the time it runs, and the update after its last slot (rules 3.6.6, 3.6.7): an update
     * that waits longer between two slots than the monitor period must not overlook what ends while it waits.
     */
    Duration watch() {
        return delay.compareTo(monitor) >= 0 ? delay.plusSeconds(1) : monitor;
    }
}
