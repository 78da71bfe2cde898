package io.osmia.scheduler.internal.placement;

import io.osmia.scheduler.internal.placement.BestNodes.Ranked;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The nodes in the order of one strategy. With spreading, a node that got a task usually ranks last, and
 * appending it takes one comparison.
 */
final class SortedQueue implements NodeQueue {

    private final Comparator<Ranked> order;
    /** The nodes that were added in sorted order. */
    private final Deque<Ranked> inOrder = new ArrayDeque<>();
    private final PriorityQueue<Ranked> others;

    SortedQueue(Comparator<Ranked> order) {
        this.order = order;
        this.others = new PriorityQueue<>(order);
    }

    @Override
    public void add(Ranked node) {
        if (inOrder.isEmpty() || order.compare(inOrder.getLast(), node) <= 0) {
            inOrder.addLast(node);
        } else {
            others.add(node);
        }
    }

    @Override
    public @Nullable Ranked poll() {
        if (inOrder.isEmpty() || (!others.isEmpty() && order.compare(others.element(), inOrder.getFirst()) < 0)) {
            return others.poll();
        }
        return inOrder.removeFirst();
    }
}
