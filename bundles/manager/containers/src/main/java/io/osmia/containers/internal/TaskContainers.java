package io.osmia.containers.internal;

import io.osmia.model.ContainerTasks;
import io.osmia.model.Rejections;
import io.osmia.store.Names;
import io.osmia.wire.osmia.EngineContainer;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a container from its task alone. */
final class TaskContainers {

    private TaskContainers() {}

    /** A container of {@code docker run} that its node has not reported. */
    static EngineContainer unreported(Task task) {
        return common(task)
                .setImage(ContainerTasks.record(task).getImage())
                .putAllLabels(task.getServiceAnnotations().getLabelsMap())
                .setState("created")
                .build();
    }

    /** The task of a service, with the labels that its executor gives the container. */
    static EngineContainer ofService(Task task) {
        ContainerSpec spec = task.getSpec().getContainer();
        TaskStatus status = task.getStatus();
        EngineContainer.Builder container = common(task)
                .setImage(task.getSpec().hasGeneric() ? task.getSpec().getGeneric().getKind() : spec.getImage())
                .setCommand(Stream.concat(spec.getCommandList().stream(), spec.getArgsList().stream())
                        .collect(Collectors.joining(" ")))
                .putAllLabels(spec.getLabelsMap())
                .putLabels("com.docker.swarm.task", "")
                .putLabels("com.docker.swarm.task.id", task.getId())
                .putLabels("com.docker.swarm.task.name", Names.taskName(task))
                .putLabels("com.docker.swarm.node.id", task.getNodeId())
                .putLabels("com.docker.swarm.service.id", task.getServiceId())
                .putLabels("com.docker.swarm.service.name", task.getServiceAnnotations().getName());
        if (Rejections.isOver(task)) {
            return container.setState("exited").setExitCode(status.getContainer().getExitCode())
                    .setFinishedAt(status.getTimestamp()).build();
        }
        status.getPortStatus().getPortsList().forEach(port -> container.addPortsBuilder()
                .setProtocol(port.getProtocol().name().toLowerCase(Locale.ROOT))
                .setTarget(port.getTargetPort())
                .setPublished(port.getPublishedPort()));
        // A task is STARTING until its health check passes.
        return container.setState(status.getStateValue() < TaskState.STARTING_VALUE ? "created" : "running")
                .setStartedAt(status.getTimestamp())
                .build();
    }

    private static EngineContainer.Builder common(Task task) {
        return EngineContainer.newBuilder()
                .setId(ContainerViews.id(task))
                .setName(Names.taskName(task))
                .setCreatedAt(task.getMeta().getCreatedAt());
    }
}
