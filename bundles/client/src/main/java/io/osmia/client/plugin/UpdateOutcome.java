package io.osmia.client.plugin;

import io.osmia.client.ConvergenceWatch;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.WaitingTask;
import io.osmia.wire.swarmkit.Service;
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
        if (state.getUpdateStatus().getState().name().startsWith("ROLLBACK_")) {
            return new Failed("its update was rolled back");
        }
        boolean lasting = Times.of(state.getSince()).plusSeconds(5).isBefore(now);
        String error = taskError(state);
        // A job without errors may run for any time.
        boolean overdue = changed.plus(Duration.ofMinutes(5)).isBefore(now) && !(state.getJob() && error.isEmpty());
        return switch (state.getState()) {
            case CONVERGED -> lasting ? new Succeeded() : new Pending();
            case PAUSED -> new Failed("its new tasks have failed" + error);
            case ENDED -> lasting ? new Failed("its tasks have ended" + error) : new Pending();
            case WAITING -> overdue ? new Failed("its tasks do not run after five minutes" + error) : new Pending();
            case UPDATING, AWAITING_PROMOTION, UNRECOGNIZED -> new Pending();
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
