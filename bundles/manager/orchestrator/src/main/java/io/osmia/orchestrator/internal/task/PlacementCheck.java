package io.osmia.orchestrator.internal.task;

import io.osmia.scheduler.PlacementRules;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Placement;

/** Evaluates placement constraints for a node; see {@link PlacementRules#check}. */
@FunctionalInterface
public interface PlacementCheck {

    public PlacementRules.Match check(Placement placement, Node node);
}
