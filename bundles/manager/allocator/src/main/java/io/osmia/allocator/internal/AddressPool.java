package io.osmia.allocator.internal;

import io.osmia.model.Subnet;
import io.osmia.roles.PoolUsage;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * The addresses of one network and their owners; each owner has at most one. Addresses are assigned round-robin, so
 * that a released one is used again as late as possible (rule 5.6.5).
 */
final class AddressPool {

    private final Subnet subnet;
    private final long first;
    private final long last;
    private final Map<Long, String> owners = new HashMap<>();
    private final Map<String, Long> addresses = new HashMap<>();
    private long latest;
    /** Number of assigned addresses within the range. */
    private long used;
    private int nodes;

    /** @param range the part of the subnet from which addresses are chosen; a requested address may be outside it */
    AddressPool(Subnet subnet, Subnet range) {
        this.subnet = subnet;
        this.first = Math.max(range.base(), subnet.firstHost());
        this.last = Math.min(range.last(), subnet.lastHost());
        this.latest = first - 1;
    }

    PoolUsage.Use use(int reserved) {
        return new PoolUsage.Use(used + Math.clamp(reserved, 0, free()), last - first + 1);
    }

    long free() {
        return last - first + 1 - used;
    }

    boolean has(String owner) {
        return addresses.containsKey(owner);
    }

    /** How many nodes have an address. */
    int nodes() {
        return nodes;
    }

    Subnet subnet() {
        return subnet;
    }

    /**
     * Returns the owner's address, and assigns a free one if it has none; empty when the range is full.
     *
     * @param isReserved whether an address, with its prefix length, is only assigned if no other is free
     */
    OptionalLong giveAny(String owner, Predicate<String> isReserved) {
        Long own = addresses.get(owner);
        if (own != null) {
            return OptionalLong.of(own);
        }
        if (used > last - first) {
            return OptionalLong.empty();
        }
        advance();
        for (long others = last - first - used; others > 0 && isReserved.test(subnet.with(latest)); others--) {
            advance();
        }
        put(owner, latest);
        return OptionalLong.of(latest);
    }

    private void advance() {
        do {
            latest = latest >= last ? first : latest + 1;
        } while (owners.containsKey(latest));
    }

    /**
     * Assigns this address to the owner, in place of its former one. Returns false if the address is taken or outside
     * the subnet.
     */
    boolean give(String owner, long address) {
        boolean free = address >= subnet.firstHost()
                && address <= subnet.lastHost()
                && owner.equals(owners.getOrDefault(address, owner));
        if (free) {
            release(owner);
            put(owner, address);
            latest = address > latest && address <= last ? address : latest;
        }
        return free;
    }

    private void put(String owner, long address) {
        owners.put(address, owner);
        addresses.put(owner, address);
        used += inRange(address);
        nodes += AllocationIndex.isNode(owner) ? 1 : 0;
    }

    private int inRange(long address) {
        return address >= first && address <= last ? 1 : 0;
    }

    /** Releases the owner's address, and returns whether it had one. */
    boolean release(String owner) {
        Long address = addresses.remove(owner);
        if (address == null) {
            return false;
        }
        owners.remove(address);
        used -= inRange(address);
        nodes -= AllocationIndex.isNode(owner) ? 1 : 0;
        return true;
    }
}
