package io.osmia.model;

import com.google.common.base.Ascii;
import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.wire.osmia.ContainerRecord;
import io.osmia.wire.osmia.EngineOutcome;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Base64;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The tasks that stand for the containers of {@code docker run}. Such a task has no service, the name of its container,
 * the container's labels in its service annotations, and a {@link ContainerRecord} as its payload.
 *
 * <p>It is ASSIGNED until the engine has created the container, and then RUNNING for as long as the container exists,
 * stopped or not. With the desired state REMOVE it has no name, and stays until its node has removed the container.
 */
public final class ContainerTasks {

    /** The generic kind of these tasks. Services cannot use it. */
    public static final String KIND = "osmia-container";

    /** The label of a container with the id of its task. */
    public static final String TASK_LABEL = "io.osmia.container.id";

    /** The label of a container with the id of the node that has created it. */
    public static final String NODE_LABEL = "io.osmia.container.node";

    /** The label of a container from which the leader restores a lost task. */
    public static final String BACKUP_LABEL = "io.osmia.container.task";

    /** The label of a container with those settings of its request that its engine would show in another form. */
    public static final String REQUEST_LABEL = "io.osmia.container.request";

    /** The label of a pause container with the id of its task. */
    public static final String PAUSE_LABEL = "io.osmia.container.network";

    /** The engine label of a node that takes containers. Its value is the kind of the executor with the engine. */
    public static final String ENGINE_LABEL = "osmia.containers";

    /** The state of a container whose node does not report. */
    public static final String UNREACHABLE = "unreachable";

    /** A member of a container's body: the bodies of the volumes that its node creates first. */
    public static final String NEW_VOLUMES = "OsmiaVolumes";

    /** The status of an outcome that confirms a removal. */
    public static final int GONE = 410;

    private static final int SHORT_ID = 12;

    private ContainerTasks() {}

    public static boolean is(TaskSpec spec) {
        return spec.hasGeneric() && spec.getGeneric().getKind().equals(KIND);
    }

    public static boolean is(Task task) {
        return task.getServiceId().isEmpty() && is(task.getSpec());
    }

    /** Empty for a container that is being removed, or whose name another container has. */
    public static String name(Task task) {
        return task.getAnnotations().getName();
    }

    /** The engine's id of the container; empty until its node has reported it. */
    public static String containerId(Task task) {
        return task.getStatus().getContainer().getContainerId();
    }

    /** Whether the engine has yet to create the container. */
    public static boolean isCreating(Task task) {
        return TaskFacts.isWanted(task) && containerId(task).isEmpty() && !record(task).getBody().isEmpty();
    }

    /** Whether the node keeps interfaces or a pause container for the container, or decides on its bridge. */
    public static boolean hasNetworks(Task task) {
        return task.getNetworksCount() > 0 || record(task).getPause() || record(task).hasBridge();
    }

    /** Whether the container was connected to a network in which it has no address yet. */
    public static boolean lacksAddress(Task task) {
        return task.getNetworksCount() < task.getSpec().getNetworksCount() && is(task) && TaskFacts.isWanted(task);
    }

    static String shortId(Task task) {
        return Ascii.truncate(containerId(task), SHORT_ID, "");
    }

    public static boolean isRefusal(EngineOutcome outcome) {
        return outcome.getStatus() >= 400;
    }

    public static ContainerRecord record(Task task) {
        try {
            return ContainerRecord.parseFrom(task.getSpec().getGeneric().getPayload().getValue());
        } catch (InvalidProtocolBufferException e) {
            return ContainerRecord.getDefaultInstance();
        }
    }

    /** The task with a changed record. */
    public static Task with(Task task, UnaryOperator<ContainerRecord.Builder> change) {
        Task.Builder changed = task.toBuilder();
        changed.getSpecBuilder().getGenericBuilder()
                .setKind(KIND)
                .setPayload(Any.pack(change.apply(record(task).toBuilder()).build()));
        return changed.build();
    }

    /** The task with a new name, so that its node renames the container. */
    public static Task renamed(Task task, String name) {
        Task.Builder renamed = with(task, record -> record.setRenaming(true)).toBuilder();
        renamed.getAnnotationsBuilder().setName(name);
        return renamed.build();
    }

    /** The task without its name, so that its node removes the container. */
    public static Task discarded(Task task) {
        return with(task, record -> record.clearBody().clearRenaming()).toBuilder()
                .clearAnnotations()
                .setDesiredState(TaskState.REMOVE)
                .build();
    }

    /** The value of {@link #BACKUP_LABEL}: the reservations, ports and addresses of the task. */
    public static String backup(Task task) {
        Task.Builder kept = Task.newBuilder()
                .setSpec(withoutBody(task.getSpec()).toBuilder().clearPlacement())
                .setEndpoint(task.getEndpoint());
        task.getNetworksList().forEach(attachment -> kept.getSpecBuilder().getNetworksBuilderList().stream()
                .filter(config -> config.getTarget().equals(attachment.getNetwork().getId()))
                .forEach(config -> config.clearAddresses()
                        .addAllAddresses(attachment.getAddressesList().stream().map(Subnet::withoutBits).toList())));
        return Base64.getEncoder().encodeToString(kept.build().toByteArray());
    }

    /** The body has the container's environment, which may hold passwords. */
    static TaskSpec withoutBody(TaskSpec spec) {
        return with(Task.newBuilder().setSpec(spec).build(), ContainerRecord.Builder::clearBody).getSpec();
    }

    /** The task in a {@link #BACKUP_LABEL}; empty if the label is damaged. */
    public static Optional<Task> fromBackup(String label) {
        try {
            return Optional.of(Task.parseFrom(Base64.getDecoder().decode(label))).filter(ContainerTasks::is);
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
