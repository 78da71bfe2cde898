package io.osmia.wire;

import io.osmia.wire.swarmkit.TaskStatus;

/** Marks the end of a task that was killed, because it had not stopped within its grace period. */
public final class Killed {

    private Killed() {}

    public static TaskStatus set(TaskStatus status) {
        return status.toBuilder()
                .setUnknownFields(UndeclaredField.TASK_KILLED.mark(status.getUnknownFields(), "", true)).build();
    }

    public static boolean is(TaskStatus status) {
        return UndeclaredField.TASK_KILLED.marks(status.getUnknownFields(), "");
    }
}
