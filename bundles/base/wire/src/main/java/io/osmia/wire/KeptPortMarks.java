package io.osmia.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.osmia.wire.osmia.KeptPort;
import io.osmia.wire.swarmkit.PortConfig;
import java.util.List;
import java.util.Optional;

/** The mark of a published port that a service keeps for its outdated tasks (rule 5.18), in a field that SwarmKit's clients skip. */
public final class KeptPortMarks {

    private static final int FIELD = UndeclaredField.KEPT_PORT.number;

    private KeptPortMarks() {}

    public static boolean isMarked(PortConfig port) {
        return port.getUnknownFields().hasField(FIELD);
    }

    /** Empty for a port without a readable mark. */
    public static Optional<KeptPort> of(PortConfig port) {
        List<ByteString> marks = port.getUnknownFields().getField(FIELD).getLengthDelimitedList();
        try {
            return marks.isEmpty() ? Optional.empty() : Optional.of(KeptPort.parseFrom(marks.getFirst()));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    public static PortConfig marked(PortConfig port, KeptPort mark) {
        return unmarked(port).toBuilder().mergeUnknownFields(
                UnknownFieldSet.newBuilder().mergeLengthDelimitedField(FIELD, mark.toByteString()).build()).build();
    }

    public static PortConfig unmarked(PortConfig port) {
        return isMarked(port)
                ? port.toBuilder().setUnknownFields(port.getUnknownFields().toBuilder().clearField(FIELD).build())
                        .build()
                : port;
    }
}
