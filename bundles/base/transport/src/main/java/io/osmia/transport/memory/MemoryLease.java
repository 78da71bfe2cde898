package io.osmia.transport.memory;

/** The part of the {@link MemoryBudget} that one request, answer or connection holds. Amounts are bytes. Thread-safe. */
public interface MemoryLease extends AutoCloseable {

    /** @throws MemoryRefusal if there is no room now; the lease keeps its size */
    void add(long bytes);

    /** As {@link #add}, but waits some seconds for room. */
    void await(long bytes);

    long size();

    /** The amount by which the lease is smaller than this size. */
    default long missing(long wanted) {
        return Math.max(0, wanted - size());
    }

    /** Returns this amount to the budget, or all that the lease has. */
    void release(long bytes);

    default void releaseAll() {
        release(Long.MAX_VALUE);
    }

    /** Returns all. Later additions have no effect, so a thread that is late loses none of the budget. */
    @Override
    void close();
}
