package io.osmia.shell.internal.run;

import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.task.TaskProgram;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A plain process. A job with a task that only sleeps provides the node, the limits and the networks, and the program runs
 * beside it as with {@code task exec}: the output of a task has lines, and a task has no input.
 */
final class ProcessRun implements OneOff {

    private static final Duration POLL = Duration.ofMillis(50);

    private final NodeConnection session;
    private final RunOptions options;
    private final String name;
    /** Empty until the job exists. Guarded by {@code this}. */
    private String serviceId = "";

    ProcessRun(NodeConnection session, RunOptions options) {
        this.session = session;
        this.options = options;
        this.name = options.name.isEmpty()
                ? "run-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt())
                : options.name;
    }

    @Override
    public synchronized void create() {
        ServiceSpec.Builder job = ServiceSpec.newBuilder();
        job.getAnnotationsBuilder().setName(name);
        job.getReplicatedJobBuilder().setTotalCompletions(1).setMaxConcurrent(1);
        TaskSpec.Builder task = job.getTaskBuilder().addAllNetworks(options.networks(session));
        task.getContainerBuilder().setImage(options.image).addCommand("sleep")
                .addArgs(Integer.toString(Integer.MAX_VALUE))
                .addAllEnv(options.environment(session)).setDir(options.dir).setUser(options.user)
                .setStopSignal("SIGKILL");
        task.getRestartBuilder().setCondition(RestartPolicy.RestartCondition.NONE);
        task.getPlacementBuilder().addAllConstraints(options.constraints);
        if (options.memoryBytes() > 0) {
            task.getResourcesBuilder().getLimitsBuilder().setMemoryBytes(options.memoryBytes());
            task.getResourcesBuilder().getReservationsBuilder().setMemoryBytes(options.memoryBytes());
        }
        try {
            serviceId = session.control().createService(CreateServiceRequest.newBuilder().setSpec(job).build())
                    .getService().getId();
        } catch (StatusRuntimeException e) {
            throw Failure.ofCreate("service", name, e);
        }
    }

    @Override
    public int run() throws Exception {
        return new TaskProgram(session, ExecStart.newBuilder().setTaskId(awaitTask()).addAllCommand(options.command)
                .setStdin(options.interactive)).run();
    }

    private synchronized String serviceId() {
        return serviceId;
    }

    private String awaitTask() {
        ListTasksRequest.Builder request = ListTasksRequest.newBuilder();
        request.getFiltersBuilder().addServiceIds(serviceId());
        while (true) {
            for (Task task : session.upToDateControl().listTasks(request.build()).getTasksList()) {
                TaskState state = task.getStatus().getState();
                if (state == TaskState.RUNNING) {
                    return task.getId();
                } else if (!TaskTexts.why(task).isEmpty() || state.getNumber() > TaskState.RUNNING_VALUE) {
                    throw Failure.refused("the process was not started: "
                            + (TaskTexts.why(task).isEmpty() ? "its task is " + state : TaskTexts.why(task)));
                }
            }
            session.client().sleep(POLL);
            session.client().linearizable().services().get(serviceId()); // fails if somebody has removed the job
        }
    }

    @Override
    public synchronized void end() {
        try {
            if (!serviceId.isEmpty()) {
                session.control().removeService(RemoveServiceRequest.newBuilder().setServiceId(serviceId).build());
            }
        } catch (StatusRuntimeException e) {
            Warning.print(session, Failure.of(e).getMessage() + "; if the job still exists: osmia service rm " + name);
        }
    }
}
