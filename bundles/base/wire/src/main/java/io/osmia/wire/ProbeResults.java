package io.osmia.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.List;

/**
 * The results of a task's probes, in fields of its status that SwarmKit's clients skip.
 *
 * @param ready whether it has a readiness probe, and passes it
 * @param roles the names of the roles whose probes it passes, sorted
 */
public record ProbeResults(boolean ready, List<String> roles) {

    public static final ProbeResults NONE = new ProbeResults(false, List.of());
    /** The container label with the readiness probe. */
    public static final String READY_LABEL = "osmia.ready";

    private static final int READY = UndeclaredField.TASK_READY.number;
    private static final int ROLES = UndeclaredField.TASK_ROLES.number;

    public ProbeResults {
        roles = roles.stream().sorted().toList();
    }

    public static ProbeResults of(TaskStatus status) {
        UnknownFieldSet fields = status.getUnknownFields();
        return new ProbeResults(fields.hasField(READY),
                fields.getField(ROLES).getLengthDelimitedList().stream().map(ByteString::toStringUtf8).toList());
    }

    /** As {@code of(status).ready()}, without reading the roles. */
    public static boolean isReady(TaskStatus status) {
        return status.getUnknownFields().hasField(READY);
    }

    /** The status with these results in place of its own. */
    public TaskStatus in(TaskStatus status) {
        UnknownFieldSet.Builder fields = status.getUnknownFields().toBuilder().clearField(READY).clearField(ROLES);
        if (ready) {
            fields.mergeVarintField(READY, 1);
        }
        roles.forEach(role -> fields.mergeLengthDelimitedField(ROLES, ByteString.copyFromUtf8(role)));
        return status.toBuilder().setUnknownFields(fields.build()).build();
    }
}
