package io.osmia.wire;

import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;

/** Marks the status of a RUNNING task whose end no executor would notice (rule 6.14.13). */
public final class Unobserved {

    private static final UndeclaredField FIELD = UndeclaredField.TASK_UNOBSERVED;

    private Unobserved() {}

    public static TaskStatus marked(TaskStatus status, String why) {
        return status.toBuilder().setErr(why).setUnknownFields(FIELD.mark(status.getUnknownFields(), why, true))
                .build();
    }

    /** The status without the mark and its reason. */
    public static TaskStatus unmarked(TaskStatus status) {
        return is(status)
                ? status.toBuilder().clearErr().setUnknownFields(FIELD.mark(status.getUnknownFields(), "", false))
                        .build()
                : status;
    }

    public static boolean is(TaskStatus status) {
        return status.getState() == TaskState.RUNNING && !status.getErr().isEmpty()
                && FIELD.marks(status.getUnknownFields(), status.getErr());
    }
}
