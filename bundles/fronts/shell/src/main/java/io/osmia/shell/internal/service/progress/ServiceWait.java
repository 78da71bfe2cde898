package io.osmia.shell.internal.service.progress;

import io.osmia.client.ConvergenceWait;
import io.osmia.client.OsmiaClient;
import io.osmia.shell.internal.command.Failure;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.ServiceConvergence.State;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.osmia.WaitingTask;
import io.osmia.wire.swarmkit.TaskState;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs a {@link ConvergenceWait}, prints its progress, and turns every outcome but convergence into a {@link Failure}. */
public final class ServiceWait {

    private static final int TASKS_IN_MESSAGE = 3;

    /** The progress of a larger job is printed in tenths. */
    private static final long SMALL_JOB = 20;

    private final ConvergenceWait wait;
    private final ServiceProgress progress;
    private final FailedOutput output;

    private ServiceWait(ConvergenceWait wait, ServiceProgress progress, FailedOutput output) {
        this.output = output;
        this.wait = wait;
        this.progress = progress;
    }

    /** @param mentionsCtrlC whether the progress says that Ctrl-C is harmless, which holds if waiting is the command's last step */
    public static void run(OsmiaClient client, ConvergenceWait wait, PrintStream err, boolean mentionsCtrlC) {
        new ServiceWait(wait, new ServiceProgress(err, "", mentionsCtrlC ? ServiceProgress.CTRL_C_HINT : ""),
                new FailedOutput(client, err)).run();
    }

    /** For one of several services: the progress begins with its name. */
    public static void runNamed(OsmiaClient client, String name, ConvergenceWait wait, PrintStream err) {
        new ServiceWait(wait, new ServiceProgress(err, name + ": ", ""), new FailedOutput(client, err)).run();
    }

    /** Prints each state as {@link #runNamed} does, for a caller that gets its verdict elsewhere. */
    public static Consumer<ServiceConvergence> printer(String name, ConvergenceWait wait, PrintStream err,
            FailedOutput output) {
        return new ServiceWait(wait, new ServiceProgress(err, name + ": ", ""), output)::show;
    }

    private void run() {
        ConvergenceWait.Result result = wait.onProgress(this::show).await();
        ServiceConvergence state = result.state();
        if (result.outcome() != ConvergenceWait.Outcome.CONVERGED) {
            output.show(state);
        }
        String name = state.getServiceName();
        String see = "; see 'osmia service ps --all " + name + "'";
        String why = state.getUpdateStatus().getMessage();
        switch (result.outcome()) {
            case CONVERGED -> {
                if (state.getJob()) {
                    progress.show(count(state), List.of());
                }
            }
            case AWAITING_PROMOTION -> progress.show("'osmia service promote " + name
                    + "' continues the update, 'osmia service rollback " + name + "' rolls it back", List.of());
            case PAUSED -> throw Failure
                    .notUpdated("update of service " + name + " paused: " + why + see + ", then update it again");
            case ROLLED_BACK ->
                throw Failure.notUpdated("update of service " + name + " was rolled back: " + why + see);
            case ENDED -> throw Failure.refused((state.getJob()
                    ? "job " + name + " has ended with " + count(state)
                            + ", and its restart policy does not restart it: " + tasks(state) + more(state)
                    : "service " + name + " has exited and its restart policy does not restart it: " + tasks(state))
                    + see);
            case TIMED_OUT -> throw Failure.timedOut(
                    (state.getJob() ? "job " + name + " is not complete" : "service " + name + " has not converged")
                            + " after " + wait.timeout().toSeconds() + " s: " + count(state) + missing(state) + see);
        }
    }

    private void show(ServiceConvergence state) {
        List<WaitingTask> waiting = state.getState() == State.ENDED ? List.of() : state.getWaitingList();
        if (state.getJob()) {
            long step = Long.compareUnsigned(state.getDesired(), SMALL_JOB) <= 0
                    ? 1
                    : Long.divideUnsigned(state.getDesired(), 10);
            progress.show(
                    count(state.toBuilder().setDone(state.getDone() / step * step).build())
                            + (state.getEarlierRunActive() ? "; tasks of the previous run have to stop first" : ""),
                    waiting.stream().filter(task -> task.getState() != TaskState.RUNNING).toList());
        } else if (awaitsPromotion(state)) {
            progress.show(state.getUpdateStatus().getMessage(), List.of());
        } else if (!state.getStopVeto().isEmpty()) {
            progress.show("the update waits: " + state.getStopVeto(), List.of());
        } else {
            progress.show(count(state) + (state.getState() == State.CONVERGED
                    ? "; watching them for " + wait.stableFor().toSeconds() + " s"
                    : ""), waiting);
        }
        output.show(state);
    }

    private static boolean awaitsPromotion(ServiceConvergence state) {
        return UpdateCodes.of(state.getUpdateStatus()) == UpdateCode.PROMOTABLE;
    }

    private static String count(ServiceConvergence state) {
        return state.getDone() + " of " + Long.toUnsignedString(state.getDesired())
                + (state.getJob() ? " tasks completed" : " tasks run");
    }

    private static String missing(ServiceConvergence state) {
        if (awaitsPromotion(state)) {
            return "; " + state.getUpdateStatus().getMessage();
        }
        if (!state.getStopVeto().isEmpty()) {
            return "; the update waits: " + state.getStopVeto();
        }
        if (state.getState() == State.CONVERGED) {
            return "; their monitor period has not ended yet";
        }
        if (state.getState() != State.ENDED && state.getWaitingCount() > 0) {
            return "; missing: " + tasks(state) + more(state);
        }
        return "; missing: "
                + (state.getEarlierRunActive() ? "tasks of the previous run have not stopped yet"
                        : "tasks not created yet");
    }

    private static String tasks(ServiceConvergence state) {
        return state.getWaitingList().stream()
                .limit(TASKS_IN_MESSAGE)
                .map(TaskReasons::named)
                .collect(Collectors.joining(", "));
    }

    private static String more(ServiceConvergence state) {
        long more = state.getWaitingTotal() - TASKS_IN_MESSAGE;
        return more > 0 ? " and " + more + " more" : "";
    }
}
