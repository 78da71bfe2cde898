package io.osmia.executor.podman.internal;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskExit;
import io.osmia.executor.shared.HealthOutput;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Makes Podman run health checks when they are due. There is no background thread: the threads that wait for a
 * container do it. Podman stores the results. This class only stores the time of the next check, and how many checks in
 * a row have not returned, because Podman 4 has no timeout for them.
 */
final class HealthChecks {

    private static final Duration SLACK = Duration.ofSeconds(2);

    /**
     * Maximum number of concurrent checks. They are counted separately from other calls, since a hanging check takes a
     * slot until its timeout.
     */
    private static final int PARALLEL = 64;

    private static final Duration NO_PLACE = Duration.ofMillis(500);
    private static final Duration PING = Duration.ofSeconds(2);

    private final PodmanApi api;
    private final Semaphore places = new Semaphore(PARALLEL);
    private final Map<String, Round> rounds = new ConcurrentHashMap<>();

    HealthChecks(PodmanApi api) {
        this.api = api;
    }

    /** The checks of one container. */
    private static final class Round {
        private final ReentrantLock running = new ReentrantLock();
        private volatile Instant due;
        private volatile int uncounted;

        Round(Instant due) {
            this.due = due;
        }
    }

    private Round round(String name, ContainerState state) {
        return rounds.computeIfAbsent(
                name, n -> new Round(state.startedAt().plus(interval(state, state.startedAt()))));
    }

    private static Duration interval(ContainerState state, Instant now) {
        HealthSettings health = state.health();
        boolean starting = !state.healthy() && now.isBefore(state.startedAt().plus(health.startPeriod()));
        return starting && health.startInterval().compareTo(health.interval()) < 0
                ? health.startInterval()
                : health.interval();
    }

    /** Time until the next check; a long time for a container without one. */
    Duration untilDue(String name, ContainerState state) {
        if (!state.health().exists() || !state.runs()) {
            return Duration.ofDays(1);
        }
        Round round = round(name, state);
        return state.phase() == ContainerState.Phase.PAUSED || round.running.isLocked() ? NO_PLACE
                : Duration.between(Instant.now(), round.due);
    }

    interface Change {
        void make() throws ExecutorException, InterruptedException;
    }

    /** Waits for the end of a running check, which would fail if it were paused with its container. */
    void betweenChecks(String name, ContainerState state, Change change)
            throws ExecutorException, InterruptedException {
        Round round = round(name, state);
        if (!round.running.tryLock(SLACK.toMillis(), TimeUnit.MILLISECONDS)) {
            throw ExecutorException.temporary("podman: the health check of container " + name + " is still running");
        }
        try {
            change.make();
        } finally {
            round.running.unlock();
        }
    }

    /** Runs the check if it is due; returns when there is a result. */
    void runIfDue(String name, ContainerState state) throws ExecutorException, InterruptedException {
        if (!state.health().exists() || state.phase() != ContainerState.Phase.RUNNING) {
            return;
        }
        Round round = round(name, state);
        if (Instant.now().isBefore(round.due) || !round.running.tryLock()) {
            return;
        }
        Duration next = NO_PLACE;
        try {
            if (places.tryAcquire()) {
                next = interval(state, Instant.now());
                try {
                    run(name, state, round);
                } finally {
                    places.release();
                }
            }
        } finally {
            round.due = Instant.now().plus(next);
            round.running.unlock();
        }
    }

    private void run(String name, ContainerState state, Round round) throws ExecutorException, InterruptedException {
        Instant began = Instant.now();
        Duration bound = state.health().timeout().plus(SLACK);
        boolean early = began.isBefore(state.startedAt().plus(state.health().startPeriod()));
        try {
            Answer answer = api.getAside(PodmanApi.at("containers", name, "healthcheck"), bound);
            // Docker ends the start period with the first success. Podman goes on ignoring failures, so they are counted here.
            boolean ignored = early && state.healthy() && answer.ok()
                    && Json.text(answer.object(), "Status").equals("unhealthy");
            round.uncounted = ignored ? round.uncounted + 1 : 0;
        } catch (UnavailableException e) {
            if (api.isClosed() || Duration.between(began, Instant.now()).compareTo(bound) < 0) {
                throw e;
            }
            // If this fails, it is Podman that hangs and not the check.
            api.ping(PING);
            round.uncounted = early && !state.healthy() ? 0 : round.uncounted + 1;
        }
    }

    /** Whether Podman reports the container as unhealthy, or the allowed number of checks in a row have failed uncounted. */
    boolean unhealthy(String name, ContainerState state) {
        Round round = rounds.get(name);
        return state.unhealthy()
                || (state.health().exists() && round != null && round.uncounted >= state.health().retries());
    }

    /**
     * The exit of the container. It is reported as unhealthy if this executor has stopped it because its checks did not
     * return.
     */
    TaskExit exit(String name, ContainerState state) {
        return unhealthy(name, state)
                ? new TaskExit(OptionalInt.empty(), TaskExit.UNHEALTHY + HealthOutput.suffix(state.healthOutput()),
                        state.exit().at())
                : state.exit();
    }

    void forget(String name) {
        rounds.remove(name);
    }
}
