package io.osmia.wire;

import com.google.protobuf.UnknownFieldSet;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.util.Objects;

/**
 * Stores an {@link UpdateCode} in SwarmKit's update status, in a field that its clients skip. The field also has a hash of
 * the message to which the code belongs, so a new message ends the code.
 */
public final class UpdateCodes {

    /** A fixed64: the hash in the upper half, the code in the lower. */
    private static final int FIELD = UndeclaredField.UPDATE_CODE.number;

    private UpdateCodes() {}

    public static UpdateStatus.Builder set(UpdateStatus.Builder status, UpdateCode code, String message) {
        UnknownFieldSet.Builder fields = status.getUnknownFields().toBuilder().clearField(FIELD);
        if (code != UpdateCode.PLAIN_UPDATE) {
            fields.addField(FIELD, UnknownFieldSet.Field.newBuilder()
                    .addFixed64(((long) message.hashCode() << Integer.SIZE) | code.getNumber()).build());
        }
        return status.setMessage(message).setUnknownFields(fields.build());
    }

    public static UpdateCode of(UpdateStatus status) {
        UpdateCode code = stored(status);
        boolean explainsEnd = code == UpdateCode.REBALANCE_STOPPED || code == UpdateCode.DEADLINE_PASSED;
        return explainsEnd || status.getState() == UpdateState.UPDATING ? code
                : UpdateCode.PLAIN_UPDATE;
    }

    /** Whether the update has failed with this task. SwarmKit has no field for that: the id stands anywhere in the message. */
    public static boolean blames(UpdateStatus status, String taskId) {
        return status.getMessage().contains(taskId);
    }

    private static UpdateCode stored(UpdateStatus status) {
        for (long field : status.getUnknownFields().getField(FIELD).getFixed64List()) {
            if ((int) (field >> Integer.SIZE) == status.getMessage().hashCode()) {
                return Objects.requireNonNullElse(UpdateCode.forNumber((int) field), UpdateCode.PLAIN_UPDATE);
            }
        }
        return UpdateCode.PLAIN_UPDATE;
    }
}
