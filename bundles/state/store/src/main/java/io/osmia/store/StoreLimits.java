package io.osmia.store;

/**
 * Limits for new data, checked by the leader. Every manager holds the whole state in memory, and for a moment twice,
 * when it receives a newer state from another manager. Existing data and removals are never refused.
 *
 * @param bytes memory that all objects together may take; also the log space that one update of all services' tasks may
 *     take
 * @param tasks number of tasks that all services together may request
 */
public record StoreLimits(long bytes, long tasks) {

    /**
     * Limit in bytes for the user-defined part of one object: labels, environment and so on. An object is written
     * together with its former spec, and both must fit into {@code StoreMachine.MAX_TRANSACTION_BYTES}.
     */
    public static final int SPEC_BYTES = 512_000;

    private static final long STEP = 512L << 20;
    private static final long TASKS_PER_STEP = 100_000;

    /** The amounts that count against the limits. */
    public record Used(long bytes, long tasks) {}

    public StoreLimits {
        if (bytes < 1 || tasks < 1) {
            throw new IllegalArgumentException(
                    "limits of the store out of range: " + bytes + " bytes, " + tasks + " tasks");
        }
    }

    /**
     * The limits for a process with this maximum heap size: three eighths of the heap, and 100000 tasks for each 512
     * MiB.
     */
    public static StoreLimits ofHeap(long heap) {
        // Java reports slightly less than the configured heap size
        long steps = Math.max(1, Math.round((double) heap / STEP));
        return new StoreLimits(heap / 8 * 3, steps * TASKS_PER_STEP);
    }

    /**
     * The limits for the heap of this process. A launcher that derives the heap from the machine's memory passes a size
     * that the other managers have at least, and the limits then follow that size.
     */
    public static StoreLimits ofThisProcess() {
        return ofHeap(Long.getLong("osmia.limits.heap", Runtime.getRuntime().maxMemory()));
    }
}
