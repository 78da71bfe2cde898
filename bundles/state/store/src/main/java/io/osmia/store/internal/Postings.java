package io.osmia.store.internal;

import org.jspecify.annotations.Nullable;

/**
 * The ids for one key of an index: a single id as it is, several as a set. Most keys have only one id, and a set takes
 * ten times as much memory.
 */
final class Postings {

    private Postings() {}

    static Object with(@Nullable Object former, String id) {
        if (former == null || former.equals(id)) {
            return id;
        }
        if (former instanceof String only) {
            return Tree.<String, String>empty().put(only, only).put(id, id);
        }
        return ids(former).put(id, id);
    }

    /** Removes the id; null when none is left. */
    static @Nullable Object without(Object former, String id) {
        if (former instanceof String only) {
            return only.equals(id) ? null : only;
        }
        Tree<String, String> left = ids(former).remove(id);
        return left.size() == 1 ? left.keyAt(0) : left;
    }

    @SuppressWarnings("unchecked") // it is a set if it is not a string
    static Tree<String, String> ids(Object postings) {
        return postings instanceof String only
                ? Tree.<String, String>empty().put(only, only)
                : (Tree<String, String>) postings;
    }
}
