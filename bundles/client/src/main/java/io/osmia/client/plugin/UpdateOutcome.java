package io.osmia.client.plugin;

import io.osmia.client.ConvergenceWatch;
import io.osmia.client.OsmiaClient;
import io.osmia.settings.convergence.UpdateVerdict;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.WaitingTask;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.time.Instant;

/** How the last change of a service has ended. It follows from the cluster's state alone, so each leader comes to the same result. */
public sealed interface UpdateOutcome {

    /** Tasks are still starting, or the update waits for its promotion. */
    record Pending() implements UpdateOutcome {}

    /** The tasks have run for five seconds, or the job has completed. */
    record Succeeded() implements UpdateOutcome {}

    /**
     * The update has paused or was rolled back, the tasks have ended for good, or they do not run after five minutes.
     *
     * @param reason for people
     */
    record Failed(String reason) implements UpdateOutcome {}

    /** {@return the present outcome for a service that has just been read; does not wait} */
    static UpdateOutcome of(OsmiaClient client, Service service) {
        try (ConvergenceWatch watch = client.watchConvergence(service.getId())) {
            return of(watch.state(), Times.of(service.getMeta().getUpdatedAt()), Instant.now());
        }
    }

    private static UpdateOutcome of(ServiceConvergence state, Instant changed, Instant now) {
        Duration stableFor = Duration.ofSeconds(5);
        Duration unchanged = Times.of(state.getSince()).plus(stableFor).isBefore(now) ? stableFor : Duration.ZERO;
        String error = taskError(state);
        // A job without errors may run for any time.
        boolean overdue = state.getState() == ServiceConvergence.State.WAITING
                && changed.plus(Duration.ofMinutes(5)).isBefore(now) && !(state.getJob() && error.isEmpty());
        return switch (UpdateVerdict.of(state, unchanged, stableFor, false)) {
            case READY -> new Succeeded();
            case PAUSED, ROLLED_BACK -> new Failed(state.getUpdateStatus().getState() == UpdateStatus.UpdateState.PAUSED
                    ? "its new tasks have failed" + error
                    : "its update was rolled back");
            case ENDED -> new Failed("its tasks have exited" + error);
            case PENDING, PROMOTABLE ->
                overdue ? new Failed("its tasks are not running after five minutes" + error) : new Pending();
        };
    }

    private static String taskError(ServiceConvergence state) {
        for (WaitingTask task : state.getWaitingList()) {
            String error = task.getErr().isEmpty() ? task.getPreviousErr() : task.getErr();
            if (!error.isEmpty()) {
                return ": " + error;
            }
        }
        return "";
    }
}
