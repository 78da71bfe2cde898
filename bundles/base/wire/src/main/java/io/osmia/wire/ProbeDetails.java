package io.osmia.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.List;

/**
 * How a task has come by its {@link ProbeResults} (rule 6.16.5). A late probe counts as failed there.
 *
 * @param readyLate whether the readiness probe has given no answer in time since it last passed
 * @param lateRoles the roles whose probes have given no answer in time since they last passed, sorted
 * @param promotions the roles that the task claims after it was seen ready without them, sorted
 */
public record ProbeDetails(boolean readyLate, List<String> lateRoles, List<String> promotions) {

    public static final ProbeDetails NONE = new ProbeDetails(false, List.of(), List.of());

    private static final int READY_LATE = UndeclaredField.TASK_READY_LATE.number;
    private static final int LATE_ROLES = UndeclaredField.TASK_LATE_ROLES.number;
    private static final int PROMOTIONS = UndeclaredField.TASK_PROMOTIONS.number;

    public ProbeDetails {
        lateRoles = lateRoles.stream().sorted().toList();
        promotions = promotions.stream().sorted().toList();
    }

    public static ProbeDetails of(TaskStatus status) {
        UnknownFieldSet fields = status.getUnknownFields();
        return new ProbeDetails(fields.hasField(READY_LATE), texts(fields, LATE_ROLES), texts(fields, PROMOTIONS));
    }

    private static List<String> texts(UnknownFieldSet fields, int number) {
        return fields.getField(number).getLengthDelimitedList().stream().map(ByteString::toStringUtf8).toList();
    }

    /** The status with these details in place of its own. */
    public TaskStatus in(TaskStatus status) {
        UnknownFieldSet.Builder fields = status.getUnknownFields().toBuilder().clearField(READY_LATE)
                .clearField(LATE_ROLES).clearField(PROMOTIONS);
        if (readyLate) {
            fields.mergeVarintField(READY_LATE, 1);
        }
        lateRoles.forEach(role -> fields.mergeLengthDelimitedField(LATE_ROLES, ByteString.copyFromUtf8(role)));
        promotions.forEach(role -> fields.mergeLengthDelimitedField(PROMOTIONS, ByteString.copyFromUtf8(role)));
        return status.toBuilder().setUnknownFields(fields.build()).build();
    }
}
