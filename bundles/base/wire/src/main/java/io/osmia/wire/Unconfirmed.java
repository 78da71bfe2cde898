package io.osmia.wire;

import io.osmia.wire.swarmkit.TaskStatus;

/** Marks a status that the task's node has not repeated in its present session. The machine may have rebooted since (rule 3.19.2). */
public final class Unconfirmed {

    private static final UndeclaredField FIELD = UndeclaredField.TASK_UNCONFIRMED;

    private Unconfirmed() {}

    public static TaskStatus set(TaskStatus status, boolean unconfirmed) {
        return is(status) == unconfirmed ? status
                : status.toBuilder()
                        .setUnknownFields(FIELD.mark(status.getUnknownFields(), status.getMessage(), unconfirmed))
                        .build();
    }

    public static boolean is(TaskStatus status) {
        return FIELD.marks(status.getUnknownFields(), status.getMessage());
    }
}
