package io.osmia.model;

import com.google.protobuf.UnknownFieldSet;
import io.osmia.wire.swarmkit.TaskStatus;

/**
 * The scheduler's mark on a pending task that would get a node if other tasks gave up their cluster volumes (rule 3.6.8). It is in a
 * field that SwarmKit's clients skip. An older leader keeps that field when it changes the error, so it holds a hash of the error.
 */
public final class VolumeWait {

    private static final int FIELD = 1002;

    private VolumeWait() {}

    /** The status with this error, and with or without the mark. */
    public static TaskStatus set(TaskStatus status, String error, boolean waits) {
        UnknownFieldSet.Builder fields = status.getUnknownFields().toBuilder().clearField(FIELD);
        if (waits) {
            fields.addField(FIELD, UnknownFieldSet.Field.newBuilder().addFixed32(error.hashCode()).build());
        }
        return status.toBuilder().setErr(error).setUnknownFields(fields.build()).build();
    }

    public static boolean is(TaskStatus status) {
        return status.getUnknownFields().getField(FIELD).getFixed32List().contains(status.getErr().hashCode());
    }
}
