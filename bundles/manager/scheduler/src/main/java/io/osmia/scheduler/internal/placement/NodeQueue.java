package io.osmia.scheduler.internal.placement;

import io.osmia.scheduler.internal.placement.BestNodes.Ranked;
import org.jspecify.annotations.Nullable;

/** The nodes that may get the next task. */
interface NodeQueue {

    void add(Ranked node);

    /** Takes the best one; null when there is none. */
    @Nullable
    Ranked poll();
}
