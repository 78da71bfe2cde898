package io.osmia.client;

import io.grpc.StatusRuntimeException;
import io.osmia.settings.UpdateTimes;
import io.osmia.settings.convergence.UpdateVerdict;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a service has converged and stayed so, or until a job has completed. Set the options, then call {@link #await()}.
 * For one thread.
 */
public final class ConvergenceWait {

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
    private final Duration startTime;
    private Duration stableFor;
    private Duration observation;
    private @Nullable Duration timeout;
    private boolean rollbackExpected;
    private Consumer<ServiceConvergence> progress = state -> {};

    ConvergenceWait(OsmiaClient client, Service service) {
        this.client = client;
        this.serviceId = service.getId();
        UpdateTimes times = new UpdateTimes(service.getSpec(), false);
        this.stableFor = times.monitor();
        this.observation = times.awaitedObservation();
        this.startTime = UpdateTimes.COMMAND_TIMEOUT.plus(times.deadline().orElse(Duration.ZERO)
                .multipliedBy(Math.clamp(service.getSpec().getReplicated().getReplicas(), 1, 1000)));
    }

    /** How long the same tasks have to run. Default: the monitor period of the service's updates, at least 1 s, and its observation; 0 for a job. */
    public ConvergenceWait stableFor(Duration time) {
        stableFor = time;
        observation = Duration.ZERO;
        return this;
    }

    public Duration stableFor() {
        return rollbackExpected ? stableFor : stableFor.plus(observation);
    }

    /** The limit of the whole wait. Default: 5 minutes more than {@link #stableFor()}, and the service's deadline for each replica. */
    public ConvergenceWait timeout(Duration time) {
        timeout = time;
        return this;
    }

    public Duration timeout() {
        return timeout == null ? startTime.plus(stableFor()) : timeout;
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
        return switch (UpdateVerdict.of(state, timer.unchangedFor(state, client.now()), stableFor(),
                rollbackExpected)) {
            case PENDING -> Optional.empty();
            case READY -> Optional.of(Outcome.CONVERGED);
            case PROMOTABLE -> Optional.of(Outcome.AWAITING_PROMOTION);
            case PAUSED -> Optional.of(Outcome.PAUSED);
            case ROLLED_BACK -> Optional.of(Outcome.ROLLED_BACK);
            case ENDED -> Optional.of(Outcome.ENDED);
        };
    }
}
