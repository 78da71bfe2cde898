package io.osmia.scheduler.internal.cluster;

import io.osmia.wire.swarmkit.Node;
import org.jspecify.annotations.Nullable;

/** A node in a {@link NodeTreap}, with the rank and the free resources that it had when it was inserted. */
final class TreapEntry implements Comparable<TreapEntry> {

    private static final int SPREADS_BITS = 0x9E3779B9;

    final NodeState node;
    /** Whether nodes of equal rank are sorted by their free resources, so that equal ones stand together. */
    final boolean byRoom;

    /** The heap priority that balances the treap; derived from the node id, so it is the same in each run. */
    final int weight;

    @Nullable
    NodeTreap treap;
    /** The version of the node for which the treap was chosen. */
    @Nullable
    Node described;
    /** Whether the node has changed since it was inserted. */
    boolean stale;

    long rank;
    long cpus;
    long memory;

    /* The two subtrees, and the largest free resources of any node in this subtree. */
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

    /** Orders the preferred node first. */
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

    /** Recomputes the largest free resources of this subtree, after a child has changed. */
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
