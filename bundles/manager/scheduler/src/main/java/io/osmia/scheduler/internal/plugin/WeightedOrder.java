package io.osmia.scheduler.internal.plugin;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.containment.CallTracker;
import io.osmia.containment.InstalledPlugin;
import io.osmia.scheduler.FormerNodes;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.function.Supplier;

/**
 * One strategy's order in a combination; nodes may be equal in it. Its time limit only runs within {@link #timed}, so that it is
 * not blamed for a slow partner.
 */
public final class WeightedOrder implements Comparator<Candidate> {

    private final int weight;
    private final Supplier<Instant> time;
    private final GuardedOrder order;
    private Duration paused = Duration.ZERO;
    private Instant pausedSince;

    public WeightedOrder(InstalledPlugin<SchedulingStrategy> strategy, int weight, TaskGroup group, CallTracker tracker,
            Supplier<Instant> time) {
        this.weight = weight;
        this.time = time;
        this.order = GuardedOrder.of(strategy, group, tracker, () -> time.get().minus(paused), FormerNodes.NONE);
        this.pausedSince = time.get();
    }

    public int weight() {
        return weight;
    }

    /** Runs work that compares with this order. */
    public <R> R timed(Supplier<R> work) {
        paused = paused.plus(Duration.between(pausedSince, time.get()));
        R result = order.guard(work);
        pausedSince = time.get();
        return result;
    }

    @Override
    public int compare(Candidate one, Candidate other) {
        return order.preference(one, other);
    }
}
