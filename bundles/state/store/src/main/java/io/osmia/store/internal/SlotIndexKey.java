package io.osmia.store.internal;

/** Key of the slot index. It refers to the task's own string, which takes less memory than a composed string. */
record SlotIndexKey(String serviceId, long slot) implements Comparable<SlotIndexKey> {

    @Override
    public int compareTo(SlotIndexKey other) {
        int order = serviceId.compareTo(other.serviceId);
        return order != 0 ? order : Long.compareUnsigned(slot, other.slot);
    }
}
