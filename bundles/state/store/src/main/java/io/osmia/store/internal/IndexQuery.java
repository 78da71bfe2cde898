package io.osmia.store.internal;

import com.google.protobuf.Message;
import io.osmia.store.By;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Evaluates {@link By} with the indices, in the order of rule 1.2.6. */
final class IndexQuery {

    private IndexQuery() {}

    static <T extends Message> List<T> find(TableState<T> table, By by) {
        return switch (IndexLookup.of(by)) {
            case IndexLookup.Everything() -> new ObjectList<>(table.ids(), table.objects());
            case IndexLookup.Ids(String prefix) -> new ObjectList<>(
                    table.ids(), table.ids().rank(prefix), table.ids().rank(after(prefix)), table.objects());
            case IndexLookup.Exact(IndexName index, Object key) -> exact(table, index, key);
            case IndexLookup.Prefix(IndexName index, String prefix) -> prefix(table, index, prefix);
            case IndexLookup.Any(List<By> terms) -> union(table, terms);
        };
    }

    private static <T extends Message> List<T> exact(TableState<T> table, IndexName name, Object key) {
        Object postings = table.index(name).get(key);
        return switch (postings) {
            case null -> List.of();
            case String only -> List.of(Objects.requireNonNull(table.objects().get(only)));
            default -> new ObjectList<>(Postings.ids(postings), table.objects());
        };
    }

    private static <T extends Message> List<T> prefix(TableState<T> table, IndexName name, String prefix) {
        Tree<Object, Object> index = table.index(name);
        Set<String> ids = new LinkedHashSet<>();
        Cursor<Object, Object> cursor = index.cursor(index.rank(prefix));
        while (cursor.hasNext() && ((String) cursor.next()).startsWith(prefix)) {
            Postings.ids(cursor.value()).cursor(0).forEachRemaining(ids::add);
        }
        List<T> found = new ArrayList<>(ids.size());
        for (String id : ids) {
            found.add(Objects.requireNonNull(table.objects().get(id)));
        }
        return List.copyOf(found);
    }

    private static <T extends Message> List<T> union(TableState<T> table, List<By> terms) {
        Map<String, T> found = new LinkedHashMap<>();
        for (By term : terms) {
            for (T object : find(table, term)) {
                found.putIfAbsent(table.schema().table().id(object), object);
            }
        }
        return List.copyOf(found.values());
    }

    /** An upper bound for all strings with the prefix. */
    private static String after(String prefix) {
        return prefix + Character.MAX_VALUE;
    }
}
