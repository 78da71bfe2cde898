package io.osmia.wire;

import com.google.protobuf.UnknownFieldSet;
import io.osmia.wire.swarmkit.TaskStatus;

/**
 * Marks the status of a task that ends with its machine or engine (rules 3.6.9, 6.14.11), in fields that SwarmKit's clients skip.
 */
public final class Interruptions {

    private static final int ENDED = UndeclaredField.TASK_INTERRUPTED.number;
    private static final int WITHDRAWN = UndeclaredField.TASK_WITHDRAWN.number;

    private Interruptions() {}

    public static TaskStatus marked(TaskStatus status) {
        return with(status, ENDED);
    }

    /** The status of a running task that must get no traffic. */
    public static TaskStatus withdrawn(TaskStatus status, String why) {
        return with(status.toBuilder().setErr(why).build(), WITHDRAWN);
    }

    public static boolean isWithdrawn(TaskStatus status) {
        return !status.getUnknownFields().getField(WITHDRAWN).getVarintList().isEmpty();
    }

    /** The status without the mark and the reason of {@link #withdrawn}. */
    public static TaskStatus notWithdrawn(TaskStatus status) {
        return isWithdrawn(status)
                ? status.toBuilder().clearErr().setUnknownFields(UnknownFieldSet.getDefaultInstance()).build()
                : status;
    }

    private static TaskStatus with(TaskStatus status, int field) {
        return status.toBuilder().setUnknownFields(UnknownFieldSet.newBuilder()
                .addField(field, UnknownFieldSet.Field.newBuilder().addVarint(1).build()).build()).build();
    }

    public static boolean is(TaskStatus status) {
        return status.getUnknownFields().hasField(ENDED) || KnownTexts.hasUnseenEnd(status);
    }
}
