package io.osmia.migrations;

import com.google.protobuf.UnknownFieldSet;
import io.osmia.model.VolumeWait;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.UndeclaredField;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Adds the marks and codes to the statuses of tasks and updates, for which releases up to 1.2.0 have stored only a text. */
final class StatusMarks {

    private static final Set<String> REJECTIONS =
            Set.of("task rejected by constraint enforcer", "task rejected by volume enforcer");
    private static final String OTHER_WRITER =
            "if several writers are fine, set the label osmia.volumes.writers=several";

    private StatusMarks() {}

    static List<Edit> edits(View view) {
        return Stream.concat(Rewrites.of(view, Table.TASKS, StatusMarks::marked),
                Rewrites.of(view, Table.SERVICES, StatusMarks::coded)).toList();
    }

    private static Task marked(Task task) {
        TaskStatus status = task.getStatus();
        UnknownFieldSet fields = status.getUnknownFields();
        if (status.getState() == TaskState.REJECTED && REJECTIONS.contains(status.getMessage())) {
            status = status.toBuilder()
                    .setUnknownFields(UndeclaredField.REJECTED_BY_MANAGER.mark(fields, status.getMessage(), true))
                    .build();
        } else if (UndeclaredField.TASK_WITHDRAWN.marks(fields, status.getErr())) {
            // Release 1.0.0 has used that field for a task that waits for a cluster volume.
            status = VolumeWait.set(status.toBuilder()
                    .setUnknownFields(UndeclaredField.TASK_WITHDRAWN.mark(fields, "", false)).build(), status.getErr(),
                    true);
        } else if (status.getErr().contains(OTHER_WRITER) && status.getStateValue() < TaskState.RUNNING_VALUE) {
            status = VolumeWait.set(status, status.getErr(), true);
        }
        return status.equals(task.getStatus()) ? task : task.toBuilder().setStatus(status).build();
    }

    private static Service coded(Service service) {
        UpdateStatus status = service.getUpdateStatus();
        UpdateCode code = code(status.getMessage());
        if (code == UpdateCode.PLAIN_UPDATE || UpdateCodes.of(status) != UpdateCode.PLAIN_UPDATE) {
            return service;
        }
        return service.toBuilder().setUpdateStatus(UpdateCodes.set(status.toBuilder(), code, status.getMessage()))
                .build();
    }

    private static UpdateCode code(String message) {
        return switch (message) {
            case "rebalance in progress" -> UpdateCode.REBALANCING;
            case "starting the canaries", "starting the new set" -> UpdateCode.STAGING;
            case String _ when message.startsWith("waiting for promotion") -> UpdateCode.PROMOTABLE;
            case String _ when message.startsWith("waiting for service") -> UpdateCode.AWAITING_DEPENDENCY;
            case String _ when message.startsWith("rebalance stopped") -> UpdateCode.REBALANCE_STOPPED;
            case String _ when message.contains(" was not ready within ") -> UpdateCode.DEADLINE_PASSED;
            default -> UpdateCode.PLAIN_UPDATE;
        };
    }
}
