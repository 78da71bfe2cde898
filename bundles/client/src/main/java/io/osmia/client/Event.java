package io.osmia.client;

/**
 * A change of an object; see {@link Catalog#watch()}.
 *
 * @param action the kind of change
 * @param object the object after the change; for a removal, its last state
 * @param <T> the message of the object, such as {@code Service}
 */
public record Event<T>(Action action, T object) {

    /** The kind of change. */
    public enum Action {
        /** The object is new, or it existed when the watch began. */
        CREATED,
        UPDATED,
        REMOVED
    }
}
