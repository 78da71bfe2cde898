package io.osmia.allocator.internal;

import io.osmia.wire.Subnet;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The addresses of one network, and who has them; nobody has two. They are given out in turn, so that one is used again as late
 * as possible (rule 5.6.5).
 */
final class AddressPool {

    private final Subnet subnet;
    private final long first;
    private final long last;
    private final Map<Long, String> owners = new HashMap<>();
    private final Map<String, Long> addresses = new HashMap<>();
    private long latest;
    /** How many addresses from the first to the last are taken. */
    private long used;

    /** @param range where the addresses come from unless one is asked for; a part of the subnet */
    AddressPool(Subnet subnet, Subnet range) {
        this.subnet = subnet;
        this.first = Math.max(range.base(), subnet.firstHost());
        this.last = Math.min(range.last(), subnet.lastHost());
        this.latest = first - 1;
    }

    Subnet subnet() {
        return subnet;
    }

    /** The address that the owner has already, or a free one; empty when there is none left. */
    OptionalLong give(String owner) {
        Long own = addresses.get(owner);
        if (own != null) {
            return OptionalLong.of(own);
        }
        if (used > last - first) {
            return OptionalLong.empty();
        }
        do {
            latest = latest >= last ? first : latest + 1;
        } while (owners.containsKey(latest));
        put(owner, latest);
        return OptionalLong.of(latest);
    }

    /** Gives the owner this address in place of the one that it has; false when it cannot have it. */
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
    }

    private int inRange(long address) {
        return address >= first && address <= last ? 1 : 0;
    }

    /** Whether there was something to give back. */
    boolean release(String owner) {
        Long address = addresses.remove(owner);
        if (address == null) {
            return false;
        }
        owners.remove(address);
        used -= inRange(address);
        return true;
    }
}
