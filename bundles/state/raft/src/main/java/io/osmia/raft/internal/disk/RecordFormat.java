package io.osmia.raft.internal.disk;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.osmia.wire.osmia.LogEntry;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * The header of each log record and each snapshot: the version of its key, four bytes big-endian; 0 when it is not
 * sealed. This class covers everything that needs no key; {@code Sealer} does the rest.
 */
public final class RecordFormat {

    /** Layout of {@link LogEntry} that this version writes. */
    public static final int ENTRY_FORMAT = 1;

    private static final int NOT_SEALED = 0;
    public static final int HEADER_BYTES = 4;

    /** Size of the nonce and the tag of a sealed record. */
    private static final int SEAL_BYTES = 28;

    private static final int FORMAT_TAG = 8;

    private RecordFormat() {}

    public static byte[] encode(LogEntry entry) {
        byte[] bytes = new byte[HEADER_BYTES + entry.getSerializedSize()];
        ByteBuffer.wrap(bytes).putInt(NOT_SEALED);
        try {
            entry.writeTo(CodedOutputStream.newInstance(bytes, HEADER_BYTES, bytes.length - HEADER_BYTES));
        } catch (IOException e) {
            throw new IllegalStateException("cannot serialize a message into an array of its size", e);
        }
        return bytes;
    }

    /** Decodes a record that is not sealed. */
    public static LogEntry decode(ByteBuffer record) throws IOException {
        requireKnown(record.duplicate(), false);
        return decodePayload(record.slice(record.position() + HEADER_BYTES, record.remaining() - HEADER_BYTES));
    }

    /** Decodes the clear text that follows the key version. */
    public static LogEntry decodePayload(ByteBuffer payload) throws IOException {
        requireFormat(payload.duplicate());
        return LogEntry.parseFrom(payload);
    }

    /** The key that a record is sealed with; 0 when it is not. */
    public static int keyVersion(ByteBuffer record) throws IOException {
        if (record.remaining() < HEADER_BYTES) {
            throw new IOException("a record of " + record.remaining() + " bytes has no key version");
        }
        return record.getInt(record.position());
    }

    /**
     * Checks whether this node can read a record: has log keys if it is sealed, and knows its format if it is not. Decodes
     * nothing else.
     *
     * @param sealed whether this node has log keys
     */
    public static void requireKnown(ByteBuffer record, boolean sealed) throws IOException {
        int version = keyVersion(record);
        record.position(record.position() + HEADER_BYTES);
        if (version == NOT_SEALED) {
            requireFormat(record);
        } else {
            requireSealed(version, sealed);
            if (record.remaining() < SEAL_BYTES) {
                throw new IOException("a sealed record of " + record.remaining() + " bytes is too short");
            }
        }
    }

    private static void requireFormat(ByteBuffer payload) throws IOException {
        CodedInputStream fields = CodedInputStream.newInstance(payload);
        int format = fields.readTag() == FORMAT_TAG ? fields.readUInt32() : 0;
        if (format < 1 || format > ENTRY_FORMAT) {
            throw new IOException(
                    "a log entry is of format " + format + ", this version of osmia knows formats up to "
                            + ENTRY_FORMAT);
        }
    }

    /**
     * Reads the key version of a snapshot.
     *
     * @param sealed whether this node has log keys
     */
    public static int snapshotKeyVersion(InputStream in, boolean sealed) throws IOException {
        int version = new DataInputStream(in).readInt();
        if (version != NOT_SEALED) {
            requireSealed(version, sealed);
        }
        return version;
    }

    private static void requireSealed(int version, boolean sealed) throws IOException {
        if (!sealed || version < 0) {
            throw new IOException(notHeld(version));
        }
    }

    public static String notHeld(int version) {
        return "sealed with key version " + Integer.toUnsignedString(version) + ", which this node does not have";
    }
}
