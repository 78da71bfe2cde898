package io.osmia.allocator.internal;

import io.osmia.roles.PoolUsage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** A range of numbers, such as ports, with at most one owner for each. They are assigned round-robin. */
final class NumberPool {

    private final int first;
    private final int last;
    private final Map<Integer, String> owners = new HashMap<>();
    private int latest;

    /** @param first the lowest number that {@link #next} assigns; a requested number may be outside the range */
    NumberPool(int first, int last) {
        this.first = first;
        this.last = last;
        this.latest = first - 1;
    }

    PoolUsage.Use use() {
        return new PoolUsage.Use(owners.keySet().stream().filter(number -> number >= first && number <= last).count(),
                last - first + 1);
    }

    void clear() {
        owners.clear();
        latest = first - 1;
    }

    OptionalInt next(String owner) {
        for (int tries = last - first + 1; tries > 0; tries--) {
            latest = latest >= last ? first : latest + 1;
            if (owners.putIfAbsent(latest, owner) == null) {
                return OptionalInt.of(latest);
            }
        }
        return OptionalInt.empty();
    }

    /** Assigns this number to the owner, unless it has another owner. */
    void take(String owner, int number) {
        owners.putIfAbsent(number, owner);
        latest = number > latest && number <= last ? number : latest;
    }

    Optional<String> owner(int number) {
        return Optional.ofNullable(owners.get(number));
    }

    /** Releases the number, and returns whether it belonged to this owner. */
    boolean release(String owner, int number) {
        return owners.remove(number, owner);
    }
}
