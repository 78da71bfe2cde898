package io.osmia.orchestrator.internal.task;

import io.osmia.scheduler.PlacementRules;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.Service;

/** Evaluates placement constraints for a node; see {@link PlacementRules#check}. */
@FunctionalInterface
public interface PlacementCheck {

    public PlacementRules.Match check(Placement placement, Node node);

    /** See {@link PlacementRules#placesTogether}. */
    default boolean placesTogether(View view, Service service) {
        return false;
    }

    static PlacementCheck of(PlacementRules rules) {
        return new PlacementCheck() {
            @Override
            public PlacementRules.Match check(Placement placement, Node node) {
                return rules.check(placement, node);
            }

            @Override
            public boolean placesTogether(View view, Service service) {
                return rules.placesTogether(view, service);
            }
        };
    }
}
