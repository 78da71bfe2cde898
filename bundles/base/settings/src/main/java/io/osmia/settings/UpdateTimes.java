package io.osmia.settings;

import io.osmia.model.ServiceDefaults;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.HealthConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The times by which the change of a service is judged (rule 3.18.4).
 *
 * @param unattended whether nobody waits for the result
 */
public record UpdateTimes(ServiceSpec spec, boolean unattended) {

    /** How long a command waits by default, apart from the times in which it watches running tasks. */
    public static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration DEADLINE = Duration.ofMinutes(10);
    private static final Duration OBSERVATION = Duration.ofMinutes(5);
    /** A program that fails at once is RUNNING for a moment, too. */
    private static final Duration SHORTEST_MONITOR = Duration.ofSeconds(1);
    /** The engines' default. */
    private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(30);

    /** How long the same tasks have to run before a command calls the service ready. */
    public Duration monitor() {
        Duration monitor =
                spec.getUpdate().hasMonitor() ? Times.of(spec.getUpdate().getMonitor()) : ServiceDefaults.MONITOR;
        return isJob() ? Duration.ZERO : Collections.max(List.of(monitor, SHORTEST_MONITOR));
    }

    /** How long the tasks have to stay up after all services are ready. */
    public Duration observation() {
        return ServiceSettings.OBSERVE.find(spec)
                .orElse((unattended || ServiceSettings.ROUTE.isSet(spec)) && !isJob() ? OBSERVATION : Duration.ZERO);
    }

    /** A command waits only for an observation that the service states. */
    public Duration awaitedObservation() {
        return ServiceSettings.OBSERVE.find(spec).orElse(Duration.ZERO);
    }

    /** How long a new task may take until it is ready; empty for no limit. */
    public Optional<Duration> deadline() {
        if (ServiceSettings.DEADLINE.isSet(spec) || !unattended) {
            return ServiceSettings.DEADLINE.find(spec).filter(Duration::isPositive);
        }
        HealthConfig health = spec.getTask().getContainer().getHealthcheck();
        Duration startPeriod = Collections.max(List.of(Times.of(health.getStartPeriod()),
                ServiceSettings.START_PERIOD.find(spec).orElse(Duration.ZERO)));
        Duration interval = Collections.max(List.of(Times.of(health.getInterval()), HEALTH_INTERVAL));
        return Optional.of(Collections.max(List.of(DEADLINE, startPeriod.plus(interval.multipliedBy(2)))));
    }

    /** The longest time for which an update or a rollback does nothing on purpose between two ready tasks. */
    public Duration pauses() {
        return Collections.max(List.of(pauses(spec.getUpdate()), pauses(spec.getRollback())))
                .plus(gracePeriod(spec.getTask()))
                .plus(StopDelay.of(spec))
                .plus(Times.of(spec.getTask().getRestart().getDelay()));
    }

    /** How long a task may take to stop. */
    public static Duration gracePeriod(TaskSpec task) {
        return task.getContainer().hasStopGracePeriod() ? Times.of(task.getContainer().getStopGracePeriod())
                : ServiceDefaults.STOP_GRACE_PERIOD;
    }

    /** The last task is monitored for another delay, and then once more by whoever waits. */
    private static Duration pauses(UpdateConfig config) {
        return Times.of(config.getDelay())
                .plus(config.hasMonitor() ? Times.of(config.getMonitor()) : ServiceDefaults.MONITOR).multipliedBy(2);
    }

    private boolean isJob() {
        return spec.hasReplicatedJob() || spec.hasGlobalJob();
    }
}
