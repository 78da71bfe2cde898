package io.osmia.settings.convergence;

import io.osmia.wire.Times;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;

/** Whether the last change of a service has succeeded (rule 3.18.3). The leader, waiting clients and plugins all ask here. */
public enum UpdateVerdict {
    PENDING,
    /** The service has converged and stayed so, or the job has completed. */
    READY,
    /** The new tasks of a canary or blue-green update run, and have stayed so. */
    PROMOTABLE,
    PAUSED,
    ROLLED_BACK,
    /** The tasks have ended, and the restart policy starts no others. */
    ENDED;

    /** How long tasks have to stay ended to count as ENDED. The orchestrator replaces a task in less time. */
    public static final Duration ENDED_FOR_GOOD = Duration.ofSeconds(2);

    /**
     * @param unchanged how long the service has had this state and these tasks
     * @param stableFor how long that has to be; the time for which their update has monitored them counts
     */
    public static UpdateVerdict of(ServiceConvergence state, Duration unchanged, Duration stableFor,
            boolean rollbackExpected) {
        if (!rollbackExpected && isRolledBack(state)) {
            return ROLLED_BACK;
        }
        boolean stable = unchanged.plus(monitored(state)).compareTo(stableFor) >= 0;
        return switch (state.getState()) {
            case PAUSED -> PAUSED;
            case CONVERGED -> stable ? READY : PENDING;
            case AWAITING_PROMOTION -> stable ? PROMOTABLE : PENDING;
            case ENDED -> unchanged.compareTo(ENDED_FOR_GOOD) >= 0 ? ENDED : PENDING;
            case WAITING, UPDATING, UNRECOGNIZED -> PENDING;
        };
    }

    /** How long the leader has watched the present tasks before it completed their update. */
    private static Duration monitored(ServiceConvergence state) {
        Duration watched =
                Duration.between(Times.of(state.getSince()), Times.of(state.getUpdateStatus().getCompletedAt()));
        return state.getState() == ServiceConvergence.State.CONVERGED && watched.isPositive() ? watched : Duration.ZERO;
    }

    private static boolean isRolledBack(ServiceConvergence state) {
        UpdateStatus.UpdateState update = state.getUpdateStatus().getState();
        return !state.getJob() && (update == UpdateStatus.UpdateState.ROLLBACK_STARTED
                || update == UpdateStatus.UpdateState.ROLLBACK_COMPLETED);
    }
}
