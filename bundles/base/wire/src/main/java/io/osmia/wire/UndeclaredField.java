package io.osmia.wire;

import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.TaskStatus;
import io.osmia.wire.swarmkit.UpdateStatus;

/**
 * All fields that Osmia stores in SwarmKit's messages without declaring them; SwarmKit's clients skip them. They are stored state,
 * so a number never gets another meaning.
 */
public enum UndeclaredField {
    /** A varint; see {@link Interruptions}. */
    TASK_INTERRUPTED(TaskStatus.class, 1001),
    /** A varint; see {@link Interruptions}. */
    TASK_WITHDRAWN(TaskStatus.class, 1002),
    /** A mark of the error. */
    VOLUME_WAIT(TaskStatus.class, 1003),
    /** A mark of the message. */
    REJECTED_BY_MANAGER(TaskStatus.class, 1004),
    /** A mark of the error; see {@link Unobserved}. */
    TASK_UNOBSERVED(TaskStatus.class, 1010),
    /** A varint; see {@link ProbeResults}. */
    TASK_READY(TaskStatus.class, 1011),
    /** Repeated text; see {@link ProbeResults}. */
    TASK_ROLES(TaskStatus.class, 1012),
    /** A varint; see {@link ProbeDetails}. */
    TASK_READY_LATE(TaskStatus.class, 1013),
    /** Repeated text; see {@link ProbeDetails}. */
    TASK_LATE_ROLES(TaskStatus.class, 1014),
    /** Repeated text; see {@link ProbeDetails}. */
    TASK_PROMOTIONS(TaskStatus.class, 1015),
    /** A mark of the message; see {@link Unconfirmed}. */
    TASK_UNCONFIRMED(TaskStatus.class, 1020),
    /** A mark without a text; see {@link LeftFiles}. */
    TASK_LEFT_FILES(TaskStatus.class, 1021),
    /** A mark without a text; see {@link Killed}. */
    TASK_KILLED(TaskStatus.class, 1022),
    /** Repeated text; see {@link RoleAddresses}. */
    ROLE_ADDRESSES(Endpoint.VirtualIP.class, 1001),
    /** A message; see {@link KeptPortMarks}. */
    KEPT_PORT(PortConfig.class, 1001),
    /** A mark of the message. */
    MASS_SILENCE(NodeStatus.class, 1001),
    /** A fixed64; see {@link UpdateCodes}. */
    UPDATE_CODE(UpdateStatus.class, 1001);

    final Class<? extends Message> message;
    final int number;

    UndeclaredField(Class<? extends Message> message, int number) {
        this.message = message;
        this.number = number;
    }

    /**
     * The fields with or without this mark. Unknown fields outlast the changes of a status, so a mark is a fixed32
     * with the hash of the text beside which it was written. The wording of that text does not matter.
     */
    public UnknownFieldSet mark(UnknownFieldSet fields, String text, boolean marked) {
        UnknownFieldSet.Builder changed = fields.toBuilder().clearField(number);
        if (marked) {
            changed.addField(number, UnknownFieldSet.Field.newBuilder().addFixed32(text.hashCode()).build());
        }
        return changed.build();
    }

    /** Whether the fields have this mark, and the text is still the one given to {@link #mark}. */
    public boolean marks(UnknownFieldSet fields, String text) {
        return fields.getField(number).getFixed32List().contains(text.hashCode());
    }
}
