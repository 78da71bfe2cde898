package io.osmia.importer;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.util.List;
import java.util.Optional;

/** A protobuf message read by field numbers. The three small envelopes of etcd's files have no generated classes. */
record RawMessage(UnknownFieldSet fields) {

    /** Empty if the bytes are not a message. */
    static Optional<RawMessage> parse(byte[] bytes) {
        try {
            return Optional.of(new RawMessage(UnknownFieldSet.parseFrom(bytes)));
        } catch (InvalidProtocolBufferException malformed) {
            return Optional.empty();
        }
    }

    long number(int field) {
        List<Long> values = fields.getField(field).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    ByteString bytes(int field) {
        List<ByteString> values = fields.getField(field).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }
}
