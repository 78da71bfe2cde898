package io.osmia.allocator.internal;

import io.osmia.model.Subnet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The address ranges that are in use by networks or by the machines themselves. */
final class Subnets {

    /** By first address. Ranges of networks do not overlap each other. */
    private final TreeMap<Long, Subnet> taken = new TreeMap<>();

    void take(Subnet subnet) {
        taken.merge(subnet.base(), subnet, (one, other) -> one.contains(other) ? one : other);
    }

    /** A range in use that has addresses in common with this one. */
    Optional<Subnet> overlapping(Subnet subnet) {
        return Optional.ofNullable(taken.floorEntry(subnet.last()))
                .map(Map.Entry::getValue)
                .filter(subnet::overlaps)
                .or(() -> taken.headMap(subnet.base()).values().stream().filter(subnet::overlaps).findFirst());
    }

    /** The first free range of this size in the pool. */
    Optional<Subnet> free(Subnet pool, int bits) {
        Subnet candidate = new Subnet(pool.base(), bits);
        while (pool.contains(candidate)) {
            Optional<Subnet> obstacle = overlapping(candidate);
            if (obstacle.isEmpty()) {
                return Optional.of(candidate);
            }
            long next = Math.max(candidate.last(), obstacle.get().last()) + 1;
            long size = candidate.size();
            long aligned = (next + size - 1) / size * size;
            if (aligned > pool.last()) {
                return Optional.empty();
            }
            candidate = new Subnet(aligned, bits);
        }
        return Optional.empty();
    }
}
