package io.osmia.scheduler.internal.cluster;

import io.osmia.wire.swarmkit.Node;
import org.jspecify.annotations.Nullable;

/**
 * The place of a node in a {@link Ranking}: on a {@link NodeTreap}, by its rank. It shows the node as it was when it was put there.
 */
final class TreapEntry implements Comparable<TreapEntry> {

    private static final int SPREADS_BITS = 0x9E3779B9;

    final NodeState node;
    /** Whether nodes of equal rank are sorted by their free resources, so that equal ones stand together. */
    final boolean byRoom;

    /** Keeps the tree of the shelf balanced; the same in each run. */
    final int weight;

    @Nullable
    NodeTreap shelf;
    /** The form of the node for which the shelf was chosen. */
    @Nullable
    Node described;
    /** Whether the node has changed since. */
    boolean stale;

    long rank;
    long cpus;
    long memory;

    /* The tree: what comes before and after this node, and the most that one node of this part of the tree has free. */
    @Nullable
    TreapEntry before;
    @Nullable
    TreapEntry after;
    long mostCpus;
    long mostMemory;

    TreapEntry(NodeState node, boolean byRoom) {
        this.node = node;
        this.byRoom = byRoom;
        int mixed = node.id().hashCode() * SPREADS_BITS;
        this.weight = (mixed ^ mixed >>> 15) * SPREADS_BITS;
    }

    /** Whether this node has the smaller rank; the smaller id decides between equals. */
    boolean precedes(TreapEntry other) {
        return compareTo(other) < 0;
    }

    /** The preferred one first. */
    @Override
    public int compareTo(TreapEntry other) {
        if (isLike(other)) {
            return node.compareIds(other.node);
        }
        if (rank != other.rank) {
            return Long.compare(rank, other.rank);
        }
        return cpus != other.cpus ? Long.compare(cpus, other.cpus) : Long.compare(memory, other.memory);
    }

    /** Whether the strategy cannot tell the two nodes apart. */
    boolean isLike(TreapEntry other) {
        return rank == other.rank && (!byRoom || (cpus == other.cpus && memory == other.memory));
    }

    boolean hasRoom(long neededCpus, long neededMemory) {
        return cpus >= neededCpus && memory >= neededMemory;
    }

    /** To be called when what hangs below this place has changed. */
    void measure() {
        mostCpus = Math.max(cpus, Math.max(cpus(before), cpus(after)));
        mostMemory = Math.max(memory, Math.max(memory(before), memory(after)));
    }

    private static long cpus(@Nullable TreapEntry part) {
        return part == null ? Long.MIN_VALUE : part.mostCpus;
    }

    private static long memory(@Nullable TreapEntry part) {
        return part == null ? Long.MIN_VALUE : part.mostMemory;
    }
}
