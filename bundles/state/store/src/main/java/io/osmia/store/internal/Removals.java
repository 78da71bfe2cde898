package io.osmia.store.internal;

import com.google.protobuf.Message;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import org.jspecify.annotations.Nullable;

/** Decides which changes, besides deletions, free resources. */
final class Removals {

    private Removals() {}

    /** Whether the change stops a task, reports the status of a stopping or ended task, or scales a service down. */
    static boolean belongsToOne(Message object, @Nullable Message former) {
        return switch (object) {
            case Task task -> former != null && (task.getDesiredStateValue() >= TaskState.SHUTDOWN_VALUE
                    || task.getStatus().getStateValue() > TaskState.RUNNING_VALUE);
            case Service service -> former instanceof Service before && shrinks(before.getSpec(), service.getSpec());
            default -> false;
        };
    }

    private static boolean shrinks(ServiceSpec before, ServiceSpec after) {
        return before.hasReplicated()
                && after.hasReplicated()
                && Long.compareUnsigned(
                        after.getReplicated().getReplicas(),
                        before.getReplicated().getReplicas()) < 0
                && after.getSerializedSize() <= before.getSerializedSize();
    }
}
