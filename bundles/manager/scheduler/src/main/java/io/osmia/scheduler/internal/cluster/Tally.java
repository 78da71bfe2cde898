package io.osmia.scheduler.internal.cluster;

import java.util.HashMap;
import java.util.Map;

/** Counts by key. A count of zero is removed, so equal counts give equal maps. Never iterated in hash order. */
final class Tally<K> {

    private final Map<K, Long> counts = new HashMap<>();

    void add(K key, long amount) {
        if (amount != 0) {
            counts.merge(key, amount, (count, more) -> count + more == 0 ? null : count + more);
        }
    }

    void addAll(Tally<K> other) {
        other.counts.forEach(this::add);
    }

    long of(K key) {
        return counts.getOrDefault(key, 0L);
    }

    boolean has(K key) {
        return counts.containsKey(key);
    }

    boolean isEmpty() {
        return counts.isEmpty();
    }

    /** A copy, for comparison. */
    Map<K, Long> counts() {
        return Map.copyOf(counts);
    }
}
