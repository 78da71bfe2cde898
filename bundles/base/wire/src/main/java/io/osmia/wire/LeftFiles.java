package io.osmia.wire;

import io.osmia.wire.swarmkit.TaskStatus;

/**
 * Marks the end of a task whose local volumes have files. A program may write its first ones when it stops, as Redis does, and the
 * node's next list of volumes would come after the placement of the successor (rule 4.9.3).
 */
public final class LeftFiles {

    private LeftFiles() {}

    public static TaskStatus set(TaskStatus status) {
        return status.toBuilder()
                .setUnknownFields(UndeclaredField.TASK_LEFT_FILES.mark(status.getUnknownFields(), "", true)).build();
    }

    public static boolean is(TaskStatus status) {
        return UndeclaredField.TASK_LEFT_FILES.marks(status.getUnknownFields(), "");
    }
}
