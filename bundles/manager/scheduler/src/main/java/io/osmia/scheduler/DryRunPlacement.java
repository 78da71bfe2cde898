package io.osmia.scheduler;

import io.osmia.store.View;
import io.osmia.store.loop.Reconciler;
import io.osmia.wire.osmia.StrategyRanks;
import io.osmia.wire.swarmkit.Task;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Placement with the installed plugins, for dry runs. Faults of plugins are counted apart from those in real placements, so a dry
 * run sets a plugin aside for dry runs only. An OSGi service; thread-safe.
 */
public interface DryRunPlacement {

    /** A new scheduler that does not log its placements. */
    Reconciler scheduler(FormerNodes former);

    PlacementRules rules();

    TaskObjections objections();

    /**
     * How the task's strategies rank the nodes, as if the task had none yet. Empty for a task of a global service.
     *
     * @param suitable selects the ids of the nodes to rank
     */
    Optional<StrategyRanks> ranks(View view, Task task, Predicate<String> suitable);

    /** The names of the installed strategies, sorted. */
    Set<String> strategies();
}
