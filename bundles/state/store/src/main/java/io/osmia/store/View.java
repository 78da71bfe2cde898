package io.osmia.store;

import com.google.protobuf.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An immutable state of the store. Reading takes no lock and never blocks. */
public interface View {

    /** Version of the latest transaction in this state; 0 when empty. */
    long version();

    /** The object with this id, or null. */
    <T extends Message> @Nullable T get(Table<T> table, String id);

    /**
     * Objects in ascending order of index key, then id (rule 1.2.6).
     *
     * @throws IllegalArgumentException {@code invalid find argument type} when the table has no such index
     */
    <T extends Message> List<T> find(Table<T> table, By by);

    /** Number of objects in the table. */
    int count(Table<?> table);

    /** A checksum of all objects; equal for states with equal content. May have to read all objects. */
    default StateDigest digest() {
        return StateDigest.of(this);
    }
}
