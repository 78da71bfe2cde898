package io.osmia.allocator.internal;

import com.google.protobuf.Message;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the objects of one table for the allocator: those that changed, those that need an allocation, and those whose
 * allocation failed.
 */
final class AllocationQueue<T extends Message> {

    private static final String NOT_WRITTEN = "the store refused its allocation";

    private final Table<T> table;
    private final BiConsumer<String, @Nullable T> learn;
    private final Predicate<T> lacks;

    private final Set<String> touched = new LinkedHashSet<>();
    private final Set<String> open = new LinkedHashSet<>();
    /** By id: why the allocation of an object failed. */
    private final Map<String, String> waiting = new LinkedHashMap<>();

    private final Map<String, String> newFailures = new LinkedHashMap<>();
    private final List<String> decided = new ArrayList<>();

    /**
     * @param learn gets each changed object, and each object with its new allocation
     * @param lacks whether an object needs an allocation
     */
    AllocationQueue(Table<T> table, BiConsumer<String, @Nullable T> learn, Predicate<T> lacks) {
        this.table = table;
        this.learn = learn;
        this.lacks = lacks;
    }

    void start(View view) {
        open.clear();
        waiting.clear();
        newFailures.clear();
        decided.clear();
        touchAll(view);
    }

    void touchAll(View view) {
        view.find(table, By.ALL).forEach(object -> touched.add(table.id(object)));
    }

    void touched(Change<?> change) {
        if (change.table() == table) {
            touched.add(change.id());
        }
    }

    void touched(String id) {
        touched.add(id);
    }

    /** Reads the changed objects, and queues those that need an allocation. */
    void learn(View view) {
        for (String id : touched) {
            T object = view.get(table, id);
            learn.accept(id, object);
            waiting.remove(id);
            if (object != null && lacks.test(object)) {
                open.add(id);
            } else {
                open.remove(id);
            }
        }
        touched.clear();
    }

    void retry() {
        open.addAll(waiting.keySet());
        waiting.clear();
    }

    /** Tries to allocate each queued object, and returns the edits that store the results. */
    List<Edit> give(View view, Function<T, Allocation<T>> allocation, Function<T, Edit> edit) {
        List<Edit> edits = new ArrayList<>();
        for (String id : open) {
            T object = view.get(table, id);
            if (object == null) {
                continue;
            }
            switch (allocation.apply(object)) {
                case Allocation.Given<T>(T given) -> {
                    learn.accept(id, given);
                    decided.add(id);
                    edits.add(edit.apply(given));
                }
                case Allocation.Waits<T>(String why) -> {
                    waiting.put(id, why);
                    newFailures.put(id, why);
                }
            }
        }
        open.clear();
        return edits;
    }

    /** Treats allocations that the store refused as failed, so that they are retried. */
    void written(View view) {
        for (String id : decided) {
            T object = view.get(table, id);
            if (object != null && lacks.test(object)) {
                learn.accept(id, object);
                waiting.put(id, NOT_WRITTEN);
            }
        }
        decided.clear();
    }

    boolean waits() {
        return !waiting.isEmpty();
    }

    Optional<String> reason(String id) {
        return Optional.ofNullable(waiting.get(id));
    }

    /** By id: the reasons of the allocations that failed since the last call. */
    Map<String, String> takeNewFailures() {
        Map<String, String> taken = new LinkedHashMap<>(newFailures);
        newFailures.clear();
        return taken;
    }
}
