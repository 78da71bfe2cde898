package io.osmia.store;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import io.osmia.model.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;

/**
 * A checksum of all objects of a state: the sum, modulo 2^128, of the first 16 bytes of the SHA-256 of each object's
 * table number and deterministic serialization. After a change it is updated from the changed objects alone. It detects
 * managers whose states have diverged, but not deliberate manipulation.
 *
 * @param high upper 64 bits
 * @param low lower 64 bits
 */
public record StateDigest(long high, long low) {

    /** The digest of an empty state. */
    public static final StateDigest EMPTY = new StateDigest(0, 0);

    private static final int BYTES = 16;

    /** Computes the digest of a state from all its objects. */
    public static StateDigest of(View view) {
        MessageDigest sha = Sha256.newDigest();
        StateDigest sum = EMPTY;
        for (Table<?> table : Table.ALL) {
            for (Message object : view.find(table, By.ALL)) {
                sum = sum.plus(hash(sha, table, object));
            }
        }
        return sum;
    }

    /** The digest after these changes. */
    public StateDigest after(List<Change<?>> changes) {
        MessageDigest sha = Sha256.newDigest();
        StateDigest sum = this;
        for (Change<?> change : changes) {
            Message former = change.kind() == Change.Kind.REMOVE ? change.object() : change.former();
            if (former != null) {
                sum = sum.minus(hash(sha, change.table(), former));
            }
            if (change.kind() != Change.Kind.REMOVE) {
                sum = sum.plus(hash(sha, change.table(), change.object()));
            }
        }
        return sum;
    }

    private StateDigest plus(StateDigest other) {
        long sum = low + other.low;
        long carry = Long.compareUnsigned(sum, low) < 0 ? 1 : 0;
        return new StateDigest(high + other.high + carry, sum);
    }

    private StateDigest minus(StateDigest other) {
        long borrow = Long.compareUnsigned(low, other.low) < 0 ? 1 : 0;
        return new StateDigest(high - other.high - borrow, low - other.low);
    }

    private static StateDigest hash(MessageDigest sha, Table<?> table, Message object) {
        byte[] bytes = new byte[object.getSerializedSize() + 1];
        bytes[0] = (byte) table.number();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, 1, bytes.length - 1);
        out.useDeterministicSerialization();
        try {
            object.writeTo(out);
        } catch (IOException e) {
            throw new IllegalStateException("cannot serialize a message into an array of its size", e);
        }
        ByteBuffer hash = ByteBuffer.wrap(sha.digest(bytes));
        return new StateDigest(hash.getLong(), hash.getLong());
    }

    public byte[] bytes() {
        return ByteBuffer.allocate(BYTES).putLong(high).putLong(low).array();
    }

    /** 32 hexadecimal digits. */
    public String hex() {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(high) + hex.toHexDigits(low);
    }
}
