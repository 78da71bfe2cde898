package io.osmia.client;

import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.WaitingTask;
import java.util.stream.Collectors;

/** A service has not converged. The message says why, with the errors of its tasks. */
public final class NotConvergedException extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final int TASKS_IN_MESSAGE = 3;

    private final ConvergenceWait.Outcome outcome;
    private final ServiceConvergence state;

    NotConvergedException(ConvergenceWait.Result result) {
        super(message(result.outcome(), result.state()));
        this.outcome = result.outcome();
        this.state = result.state();
    }

    /** {@return the reason why the wait has ended} */
    public ConvergenceWait.Outcome outcome() {
        return outcome;
    }

    /** {@return the last state of the service} */
    public ServiceConvergence state() {
        return state;
    }

    private static String message(ConvergenceWait.Outcome outcome, ServiceConvergence state) {
        String why = switch (outcome) {
            case PAUSED -> "its update has paused: " + state.getUpdateStatus().getMessage();
            case ROLLED_BACK -> "its update was rolled back: " + state.getUpdateStatus().getMessage();
            case AWAITING_PROMOTION -> "its update waits for promotion";
            case ENDED -> "its tasks have exited, and the restart policy does not restart them";
            case TIMED_OUT, CONVERGED ->
                "timed out; " + state.getDone() + " of " + state.getDesired() + " tasks are ready";
        };
        return "service " + state.getServiceName() + " has not converged: " + why + state.getWaitingList().stream()
                .limit(TASKS_IN_MESSAGE).map(NotConvergedException::describe).collect(Collectors.joining());
    }

    private static String describe(WaitingTask task) {
        String error = task.getErr().isEmpty() ? task.getPreviousErr() : task.getErr();
        return "; " + task.getName() + " is " + task.getState() + (error.isEmpty() ? "" : " (" + error + ")");
    }
}
