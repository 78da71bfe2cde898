package io.osmia.scheduler.internal.placement;

import io.osmia.scheduler.internal.placement.BestNodes.Ranked;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Nodes that may get the next task, the best one first. Where tasks are spread, a node that got one comes back behind all
 * others: that takes a single comparison.
 */
final class NodeQueue {

    private final Comparator<Ranked> order;
    /** Nodes that came in their order. */
    private final Deque<Ranked> inOrder = new ArrayDeque<>();
    private final PriorityQueue<Ranked> others;

    NodeQueue(Comparator<Ranked> order) {
        this.order = order;
        this.others = new PriorityQueue<>(order);
    }

    void add(Ranked node) {
        if (inOrder.isEmpty() || order.compare(inOrder.getLast(), node) <= 0) {
            inOrder.addLast(node);
        } else {
            others.add(node);
        }
    }

    /** Takes the best one; null when there is none. */
    @Nullable
    Ranked poll() {
        if (inOrder.isEmpty() || (!others.isEmpty() && order.compare(others.element(), inOrder.getFirst()) < 0)) {
            return others.poll();
        }
        return inOrder.removeFirst();
    }
}
