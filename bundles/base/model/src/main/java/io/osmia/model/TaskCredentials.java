package io.osmia.model;

import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.TaskSpec;

/** The credentials for a registry in the spec of a task, and the environment of a container of {@code docker run}. */
public final class TaskCredentials {

    private TaskCredentials() {}

    public static TaskSpec removed(TaskSpec spec) {
        if (ContainerTasks.is(spec)) {
            return ContainerTasks.withoutBody(spec);
        }
        if (spec.getContainer().hasPullOptions()) {
            return spec.toBuilder().setContainer(container(spec.getContainer())).build();
        }
        return spec.getGeneric().getPayload().getTypeUrl().endsWith(ContainerSpec.getDescriptor().getFullName())
                ? generic(spec)
                : spec;
    }

    private static TaskSpec generic(TaskSpec spec) {
        try {
            ContainerSpec payload = ContainerSpec.parseFrom(spec.getGeneric().getPayload().getValue());
            if (!payload.hasPullOptions()) {
                return spec;
            }
            TaskSpec.Builder shown = spec.toBuilder();
            shown.getGenericBuilder().getPayloadBuilder().setValue(container(payload).toByteString());
            return shown.build();
        } catch (InvalidProtocolBufferException notAContainerSpec) {
            return spec;
        }
    }

    private static ContainerSpec container(ContainerSpec container) {
        return container.toBuilder().setPullOptions(ContainerSpec.PullOptions.getDefaultInstance()).build();
    }
}
