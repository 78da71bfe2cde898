package io.osmia.agent.internal.task;

import com.google.protobuf.ByteString;
import io.osmia.templates.TaskData;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Assignment;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.AssignmentChange.AssignmentAction;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.Arrays;
import java.util.List;

/** Tasks and assignments for tests. */
public final class Tasks {

    static final TaskData.Node ME = new TaskData.Node("me", "host-1", "x86_64", "linux");

    private Tasks() {}

    public static Task task(String id, TaskState desired) {
        return task(id, desired, ContainerSpec.newBuilder()
                .setImage("osmia/host")
                .addCommand("sleep")
                .build());
    }

    public static Task task(String id, TaskState desired, ContainerSpec container) {
        return Task.newBuilder()
                .setId(id)
                .setNodeId("me")
                .setServiceId("service")
                .setSlot(1)
                .setServiceAnnotations(Annotations.newBuilder().setName("web"))
                .setSpec(TaskSpec.newBuilder().setContainer(container))
                .setDesiredState(desired)
                .setStatus(TaskStatus.newBuilder().setState(TaskState.ASSIGNED))
                .build();
    }

    /** Assignments of tasks that are to run. */
    public static List<AssignmentChange> assigned(String... ids) {
        return update(Arrays.stream(ids).map(id -> task(id, TaskState.RUNNING)).toArray(Task[]::new));
    }

    public static List<AssignmentChange> update(Task... tasks) {
        return Arrays.stream(tasks)
                .map(task -> AssignmentChange.newBuilder()
                        .setAction(AssignmentChange.AssignmentAction.UPDATE)
                        .setAssignment(Assignment.newBuilder().setTask(task))
                        .build())
                .toList();
    }

    static AssignmentChange secret(AssignmentAction action, String id, String data) {
        Secret.Builder secret = Secret.newBuilder().setId(id);
        secret.getSpecBuilder().setData(ByteString.copyFromUtf8(data));
        return AssignmentChange.newBuilder()
                .setAction(action)
                .setAssignment(Assignment.newBuilder().setSecret(secret))
                .build();
    }

    static AssignmentChange config(AssignmentAction action, String id, String data) {
        Config.Builder config = Config.newBuilder().setId(id);
        config.getSpecBuilder().setData(ByteString.copyFromUtf8(data));
        return AssignmentChange.newBuilder()
                .setAction(action)
                .setAssignment(Assignment.newBuilder().setConfig(config))
                .build();
    }

    /** A spec that refers to a secret, whose file has the same name. */
    static ContainerSpec withSecret(String id, String name) {
        ContainerSpec.Builder spec = ContainerSpec.newBuilder().setImage("osmia/host").addCommand("sleep");
        spec.addSecretsBuilder().setSecretId(id).setSecretName(name).getFileBuilder().setName(name);
        return spec.build();
    }

    static List<AssignmentChange> remove(String... ids) {
        return Arrays.stream(ids)
                .map(id -> AssignmentChange.newBuilder()
                        .setAction(AssignmentChange.AssignmentAction.REMOVE)
                        .setAssignment(Assignment.newBuilder().setTask(Task.newBuilder().setId(id)))
                        .build())
                .toList();
    }
}
