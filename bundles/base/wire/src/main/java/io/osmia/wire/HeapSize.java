package io.osmia.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the bytes of heap that input takes once it is parsed, without parsing it. Its length says little: an empty element of
 * two bytes becomes an object of a hundred.
 */
public final class HeapSize {

    /** A message or a string without its content, and its place in a list or a map. */
    private static final int OBJECT = 48;
    private static final int FIELD = 8;

    /** Protobuf keeps five lists and an entry of a tree for each unknown field, and as much again in its builder. */
    private static final int UNKNOWN_FIELD = 256;

    /** Protobuf refuses messages that are nested deeper. */
    private static final int DEEPEST = 100;

    /** A byte of JSON is copied as characters, as a value of the tree, and as a field of a message. */
    private static final int JSON_BYTE = 8;
    private static final int JSON_VALUE = 160;

    private final CodedInputStream in;
    private long bytes;

    private HeapSize(CodedInputStream in) {
        this.in = in;
    }

    /** The size of a copy that shares nothing with other messages. */
    public static long of(Message message) {
        return new HeapSize(message.toByteString().newCodedInput()).scan(message.getDescriptorForType());
    }

    /** @param encoded has to support {@link InputStream#mark}; it is reset to its position */
    public static long ofEncoded(Descriptor type, InputStream encoded) {
        try {
            encoded.mark(Integer.MAX_VALUE);
            long size = new HeapSize(CodedInputStream.newInstance(encoded, 512)).scan(type);
            encoded.reset();
            return size;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The size of the tree and of the message that is made from it. Counts separators in strings too: some hold JSON. */
    public static long ofJson(ByteBuffer utf8) {
        long size = 0;
        for (int i = utf8.position(); i < utf8.limit(); i++) {
            size += switch (utf8.get(i)) {
                case '{', '[', ',', ':', ';' -> JSON_VALUE; // a lenient parser takes a semicolon for a comma
                default -> JSON_BYTE;
            };
        }
        return size;
    }

    private long scan(Descriptor type) {
        try {
            message(type, 0);
        } catch (IOException malformed) {
            // The parser stops at the same place.
        }
        return bytes;
    }

    private void message(Descriptor type, int depth) throws IOException {
        bytes += OBJECT + (long) FIELD * type.getFieldCount();
        int groups = 0; // the protocol has none, so all fields in a group are unknown
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = groups > 0 ? null : type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            int wireType = WireFormat.getTagWireType(tag);
            boolean known = field != null && field.getLiteType().getWireType() == wireType;
            bytes += known ? FIELD : UNKNOWN_FIELD;
            switch (wireType) {
                case WireFormat.WIRETYPE_START_GROUP -> groups++;
                case WireFormat.WIRETYPE_END_GROUP -> groups--;
                case WireFormat.WIRETYPE_LENGTH_DELIMITED -> delimited(field, in.readRawVarint32(), depth);
                default -> in.skipField(tag);
            }
        }
    }

    private void delimited(@Nullable FieldDescriptor field, int length, int depth) throws IOException {
        if (field != null && field.getType() == FieldDescriptor.Type.MESSAGE && depth < DEEPEST) {
            int outer = in.pushLimit(length);
            message(field.getMessageType(), depth + 1);
            in.popLimit(outer);
        } else {
            in.skipRawBytes(length);
            bytes += OBJECT + (long) length * (field != null && field.isPackable() ? 2 * FIELD : 1);
        }
    }
}
