package io.osmia.store.internal;

import com.google.protobuf.Message;
import java.util.function.Function;

/**
 * Definition of an index.
 *
 * @param name name of the index
 * @param unique whether each key belongs to at most one object
 * @param keys returns the keys of an object, without duplicates
 */
record Index<T extends Message>(IndexName name, boolean unique, Function<T, Object[]> keys) {

    static final Object[] NONE = new Object[0];

    static <T extends Message> Index<T> one(IndexName name, Function<T, Object> key) {
        return new Index<>(name, false, object -> new Object[] {key.apply(object)});
    }

    static <T extends Message> Index<T> many(IndexName name, Function<T, Object[]> keys) {
        return new Index<>(name, false, keys);
    }

    static <T extends Message> Index<T> unique(IndexName name, Function<T, Object> key) {
        return new Index<>(name, true, object -> new Object[] {key.apply(object)});
    }
}
