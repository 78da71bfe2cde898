package io.osmia.agent.internal.task;

import io.osmia.api.executor.Port;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import io.osmia.settings.workload.ContainerParts;
import io.osmia.wire.Interruptions;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ContainerStatus;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortStatus;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Instant;
import java.util.List;

/**
 * The state machine of a task: the next step, and the status after the outcome of a step (rule 6.14). Pure functions.
 */
public final class TaskMachine {

    private TaskMachine() {}

    /** The next step; the first matching rule wins (rule 6.14.2). */
    public static Step next(TaskState state, TaskState desired) {
        if (desired.getNumber() >= TaskState.SHUTDOWN_VALUE) {
            return ended(state) ? Step.REST : Step.SHUTDOWN;
        }
        if (state.getNumber() > desired.getNumber()) {
            return Step.REST;
        }
        Step verb = switch (state) {
            case PREPARING -> Step.PREPARE;
            case STARTING -> Step.START;
            case RUNNING -> Step.AWAIT;
            default -> Step.REST;
        };
        if (verb != Step.REST || state.getNumber() >= desired.getNumber()) {
            return verb;
        }
        return switch (state) {
            case NEW, PENDING, ASSIGNED -> Step.ACCEPT;
            case ACCEPTED -> Step.BEGIN_PREPARE;
            case READY -> Step.BEGIN_START;
            default -> Step.REST;
        };
    }

    /** Whether the state is final. */
    public static boolean ended(TaskState state) {
        return state.getNumber() >= TaskState.COMPLETE_VALUE;
    }

    /** Whether the workload of a task in these states may still be started. */
    static boolean mayStart(TaskState state, TaskState desired) {
        return state.getNumber() < TaskState.RUNNING_VALUE && desired.getNumber() < TaskState.SHUTDOWN_VALUE;
    }

    /** The status after a step; the same object when there is nothing to record (rule 6.14.3). */
    public static TaskStatus after(TaskStatus status, Step step, StepOutcome outcome, Instant now) {
        return switch (outcome) {
            case StepOutcome.Cancelled() -> status;
            case StepOutcome.Done() -> to(status, step.result(), step.message(), "", now);
            case StepOutcome.Failed(String err, boolean temporary) ->
                to(status, temporary ? status.getState() : failure(status.getState()), status.getMessage(), err, now);
            case StepOutcome.Exited(TaskExit exit) when exit.withEngine() ->
                Interruptions.marked(exited(status, exit, now));
            case StepOutcome.Exited(TaskExit exit) -> exited(status, exit, now);
        };
    }

    /** The status when no controller could be made (rule 6.14.1). */
    public static TaskStatus unresolved(TaskStatus status, String err, Instant now) {
        TaskState state = status.getState();
        return to(status, ended(state) ? state : failure(state), "resolving controller failed", err, now);
    }

    /**
     * The status of a task after its workload was looked up by its handle. A task that is to be stopped proceeds to
     * that, whatever state its workload is in.
     */
    public static TaskStatus recovered(TaskStatus status, Recovery recovery, TaskState desired, Instant now) {
        boolean stopping = desired.getNumber() >= TaskState.SHUTDOWN_VALUE;
        int state = status.getStateValue();
        return switch (recovery) {
            case Recovery.Running() when state < TaskState.RUNNING_VALUE ->
                after(status, Step.START, new StepOutcome.Done(), now);
            // A shutdown of the machine ends the node first, and then the workloads, with any exit code.
            case Recovery.Exited(TaskExit exit) when !stopping -> Interruptions.marked(exited(status, exit, now));
            case Recovery.Prepared() when state >= TaskState.RUNNING_VALUE && !stopping -> gone(status, now);
            case Recovery.Gone() when state >= TaskState.STARTING_VALUE && !stopping -> gone(status, now);
            default -> status;
        };
    }

    private static TaskStatus gone(TaskStatus status, Instant now) {
        return Interruptions.marked(to(status, TaskState.FAILED, status.getMessage(), "workload is gone", now));
    }

    private static TaskState failure(TaskState state) {
        return state.getNumber() < TaskState.STARTING_VALUE ? TaskState.REJECTED : TaskState.FAILED;
    }

    private static TaskStatus exited(TaskStatus status, TaskExit exit, Instant now) {
        // Many programs end with 0 at the stop signal of their engine (rule 6.14.10).
        if (exit.code().isEmpty() || (exit.code().getAsInt() == 0 && exit.withEngine())) {
            String err = exit.message().isEmpty() ? "exit status unknown" : exit.message();
            return to(status, TaskState.FAILED, status.getMessage(), err, now);
        }
        int code = exit.code().getAsInt();
        if (code == 0) {
            return to(status, TaskState.COMPLETE, Step.AWAIT.message(), "", now);
        }
        String err = "task: non-zero exit (" + code + ")" + (exit.message().isEmpty() ? "" : ": " + exit.message());
        TaskStatus.Builder failed =
                to(status, TaskState.FAILED, status.getMessage(), err, now).toBuilder();
        failed.getContainerBuilder().setExitCode(code);
        return failed.build();
    }

    private static TaskStatus to(TaskStatus status, TaskState state, String message, String err, Instant now) {
        TaskStatus next = status.toBuilder()
                .setState(state)
                .setMessage(message)
                .setErr(err)
                .build();
        return next.equals(status) ? status : next.toBuilder().setTimestamp(Times.of(now)).build();
    }

    /** Whether the status includes details of the workload: from STARTING on (rule 6.14.5). */
    static boolean tellsOfWorkload(TaskStatus status) {
        return status.getStateValue() >= TaskState.STARTING_VALUE && status.getState() != TaskState.REJECTED;
    }

    /** Adds the details of the workload, from STARTING on (rule 6.14.5). */
    public static TaskStatus with(TaskStatus status, TaskController.Status workload) {
        if (!tellsOfWorkload(status)) {
            return status;
        }
        ContainerStatus.Builder container = status.getContainer().toBuilder().setContainerId(workload.containerId());
        workload.pid().ifPresent(pid -> container.setPid((int) pid));
        TaskStatus.Builder complete = status.toBuilder().setContainer(container);
        if (!workload.ports().isEmpty()) {
            complete.setPortStatus(ports(workload.ports()));
        }
        return complete.build();
    }

    private static PortStatus ports(List<Port> published) {
        PortStatus.Builder ports = PortStatus.newBuilder();
        for (Port port : published) {
            ports.addPorts(PortConfig.newBuilder()
                    .setName(port.name())
                    .setProtocol(ContainerParts.protocol(port.protocol()))
                    .setTargetPort(port.target())
                    .setPublishedPort(port.published())
                    .setPublishMode(PortConfig.PublishMode.HOST));
        }
        return ports.build();
    }
}
