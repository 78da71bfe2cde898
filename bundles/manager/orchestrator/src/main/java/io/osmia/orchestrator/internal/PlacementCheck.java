package io.osmia.orchestrator.internal;

import io.osmia.scheduler.PlacementRules;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Placement;

/** Evaluates placement constraints for a node; see {@link PlacementRules#check}. */
@FunctionalInterface
public interface PlacementCheck {

    PlacementRules.Match check(Placement placement, Node node);
}
