package io.osmia.store;

import com.google.protobuf.Message;
import org.jspecify.annotations.Nullable;

/**
 * One object that a transaction created, updated or removed.
 *
 * @param table table of the object
 * @param kind kind of change
 * @param object the new object; for a removal the last state of the old one
 * @param former the object before an update; null otherwise
 */
public record Change<T extends Message>(Table<T> table, Kind kind, T object, @Nullable T former) {

    /** What happened to the object. */
    public enum Kind {
        CREATE,
        UPDATE,
        REMOVE
    }

    public String id() {
        return table.id(object);
    }
}
