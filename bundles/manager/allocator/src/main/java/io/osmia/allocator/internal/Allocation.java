package io.osmia.allocator.internal;

import java.util.function.Function;

/** The result of an attempt to allocate. */
sealed interface Allocation<T> {

    record Given<T>(T object) implements Allocation<T> {}

    /** The object cannot be allocated now; {@code why} is shown to users. */
    record Waits<T>(String why) implements Allocation<T> {}

    default <R> Allocation<R> then(Function<T, Allocation<R>> next) {
        return switch (this) {
            case Given<T>(T object) -> next.apply(object);
            case Waits<T>(String why) -> new Waits<>(why);
        };
    }
}
