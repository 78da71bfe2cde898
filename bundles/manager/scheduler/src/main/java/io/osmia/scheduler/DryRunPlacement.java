package io.osmia.scheduler;

import io.osmia.store.loop.Reconciler;
import java.util.Set;

/**
 * Placement with the installed plugins, for dry runs. Faults of plugins are counted apart from those in real placements, so a dry
 * run sets a plugin aside for dry runs only. An OSGi service; thread-safe.
 */
public interface DryRunPlacement {

    /** A new scheduler that does not log its placements. */
    Reconciler scheduler(FormerNodes former);

    PlacementRules rules();

    TaskObjections objections();

    /** The names of the installed strategies, sorted. */
    Set<String> strategies();
}
