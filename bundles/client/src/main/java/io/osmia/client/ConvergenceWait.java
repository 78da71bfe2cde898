package io.osmia.client;

import io.grpc.StatusRuntimeException;
import io.osmia.model.ServiceDefaults;
import io.osmia.settings.ConvergenceRules;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.ServiceConvergence.State;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a service has converged and stayed so, or until a job has completed. Set the options, then call {@link #await()}.
 * For one thread.
 */
public final class ConvergenceWait {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

    /** A program that fails at once is RUNNING for a moment, too. */
    private static final Duration SHORTEST_MONITOR = Duration.ofSeconds(1);

    /** Longer than the orchestrator takes to replace a task that has ended. */
    private static final Duration ENDED_FOR_GOOD = Duration.ofSeconds(2);

    /** How often the timers are checked while the state does not change. This causes no call. */
    private static final Duration TICK = Duration.ofMillis(100);

    public enum Outcome {
        /** The service has converged and stayed so, or the job has completed. */
        CONVERGED,
        /** The update or its rollback has paused. */
        PAUSED,
        /** The update has failed, and its rollback has begun. */
        ROLLED_BACK,
        /** The tasks have ended, and the restart policy starts no others. */
        ENDED,
        TIMED_OUT,
        /** The new tasks of a canary or blue-green update run and have stayed so; the update needs a promotion. */
        AWAITING_PROMOTION
    }

    /** @param state the last state of the service, with the reasons of its tasks */
    public record Result(Outcome outcome, ServiceConvergence state) {}

    private final OsmiaClient client;
    private final String serviceId;
    private Duration stableFor;
    private @Nullable Duration timeout;
    private boolean rollbackExpected;
    private Consumer<ServiceConvergence> progress = state -> {};

    ConvergenceWait(OsmiaClient client, Service service) {
        this.client = client;
        this.serviceId = service.getId();
        UpdateConfig update = service.getSpec().getUpdate();
        Duration monitor = update.hasMonitor() ? Times.of(update.getMonitor()) : ServiceDefaults.MONITOR;
        this.stableFor = ConvergenceRules.isJob(service)
                ? Duration.ZERO
                : Collections.max(List.of(monitor, SHORTEST_MONITOR));
    }

    /** How long the same tasks have to run. Default: the monitor period of the service's updates, at least 1 s; 0 for a job. */
    public ConvergenceWait stableFor(Duration time) {
        stableFor = time;
        return this;
    }

    public Duration stableFor() {
        return stableFor;
    }

    /** The limit of the whole wait. Default: 5 minutes more than {@link #stableFor()}. */
    public ConvergenceWait timeout(Duration time) {
        timeout = time;
        return this;
    }

    public Duration timeout() {
        return timeout == null ? DEFAULT_TIMEOUT.plus(stableFor) : timeout;
    }

    /** For a caller that has requested a rollback: the wait then goes on until the rollback has converged. */
    public ConvergenceWait expectRollback() {
        rollbackExpected = true;
        return this;
    }

    /** @param listener gets each new state that does not end the wait, on the waiting thread */
    public ConvergenceWait onProgress(Consumer<ServiceConvergence> listener) {
        progress = listener;
        return this;
    }

    /** @throws StatusRuntimeException NOT_FOUND if the service is removed, UNAVAILABLE if the connected manager goes away */
    public Result await() {
        Instant end = client.now().plus(timeout());
        StabilityTimer timer = new StabilityTimer();
        ServiceConvergence reported = null;
        try (ConvergenceWatch watch = client.watchConvergence(serviceId)) {
            while (true) {
                Optional<Outcome> outcome = outcome(watch.state(), timer).flatMap(_ -> outcome(watch.refresh(), timer));
                ServiceConvergence state = watch.state();
                if (outcome.isPresent()) {
                    return new Result(outcome.get(), state);
                }
                if (!state.equals(reported)) {
                    reported = state;
                    progress.accept(state);
                }
                if (!client.now().isBefore(end)) {
                    return new Result(Outcome.TIMED_OUT, state);
                }
                watch.next(TICK);
            }
        }
    }

    private Optional<Outcome> outcome(ServiceConvergence state, StabilityTimer timer) {
        Duration unchanged = timer.unchangedFor(state, client.now());
        if (state.getState() == State.PAUSED) {
            return Optional.of(Outcome.PAUSED);
        }
        if (!rollbackExpected && isRolledBack(state)) {
            return Optional.of(Outcome.ROLLED_BACK);
        }
        if (state.getState() == State.CONVERGED && unchanged.compareTo(stableFor) >= 0) {
            return Optional.of(Outcome.CONVERGED);
        }
        if (state.getState() == State.AWAITING_PROMOTION && unchanged.compareTo(stableFor) >= 0) {
            return Optional.of(Outcome.AWAITING_PROMOTION);
        }
        return state.getState() == State.ENDED && unchanged.compareTo(ENDED_FOR_GOOD) >= 0
                ? Optional.of(Outcome.ENDED)
                : Optional.empty();
    }

    private static boolean isRolledBack(ServiceConvergence state) {
        UpdateStatus.UpdateState update = state.getUpdateStatus().getState();
        return !state.getJob() && (update == UpdateStatus.UpdateState.ROLLBACK_STARTED
                || update == UpdateStatus.UpdateState.ROLLBACK_COMPLETED);
    }
}
