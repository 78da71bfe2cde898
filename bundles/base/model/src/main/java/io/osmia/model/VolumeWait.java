package io.osmia.model;

import io.osmia.wire.UndeclaredField;
import io.osmia.wire.swarmkit.TaskStatus;

/**
 * Marks a task that waits until others give up a volume: a pending one for a cluster volume (rule 3.6.8), a starting one for local data (rule 4.9.7).
 */
public final class VolumeWait {

    private VolumeWait() {}

    /** The status with this error, and with or without the mark. */
    public static TaskStatus set(TaskStatus status, String error, boolean waits) {
        return status.toBuilder().setErr(error)
                .setUnknownFields(UndeclaredField.VOLUME_WAIT.mark(status.getUnknownFields(), error, waits))
                .build();
    }

    public static boolean is(TaskStatus status) {
        return UndeclaredField.VOLUME_WAIT.marks(status.getUnknownFields(), status.getErr());
    }
}
