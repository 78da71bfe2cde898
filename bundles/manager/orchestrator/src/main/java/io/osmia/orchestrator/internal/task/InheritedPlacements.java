package io.osmia.orchestrator.internal.task;

import io.osmia.model.TaskFacts;
import io.osmia.scheduler.PlacementRules;
import io.osmia.scheduler.PlacementRules.Match;
import io.osmia.store.By;
import io.osmia.store.OwnPlugins;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Keeps a new leader from stopping the tasks that another version of an evaluator has accepted. While the managers differ in an evaluator,
 * its "no" counts for such a task only after this leader has once found the node suitable. Used by one loop.
 */
public final class InheritedPlacements implements PlacementCheck {

    private record Place(List<String> constraints, String nodeId) {}

    private final PlacementRules rules;
    private final Supplier<View> state;
    private final Set<Place> unconfirmed = new HashSet<>();

    /** Notes the tasks that exist now, at the start of a leadership. */
    public InheritedPlacements(PlacementRules rules, Supplier<View> state) {
        this.rules = rules;
        this.state = state;
        View view = state.get();
        if (!OwnPlugins.RECORDS.keys(view).isEmpty()) {
            view.find(Table.SERVICES, By.ALL).forEach(service -> inherit(view, service));
        }
    }

    private void inherit(View view, Service service) {
        Placement wanted = service.getSpec().getTask().getPlacement();
        if (wanted.getConstraintsCount() == 0) {
            return;
        }
        for (Task task : view.find(Table.TASKS, By.service(service.getId()))) {
            if (TaskFacts.isAlive(task)) {
                unconfirmed.add(new Place(wanted.getConstraintsList(), task.getNodeId()));
                unconfirmed.add(new Place(task.getSpec().getPlacement().getConstraintsList(), task.getNodeId()));
            }
        }
    }

    @Override
    public Match check(Placement placement, Node node) {
        Match match = rules.check(placement, node);
        if (unconfirmed.isEmpty()) {
            return match;
        }
        Place place = new Place(placement.getConstraintsList(), node.getId());
        if (match == Match.YES) {
            unconfirmed.remove(place);
        }
        if (match != Match.NO || !unconfirmed.contains(place)) {
            return match;
        }
        return rules.check(undisputed(placement), node) == Match.NO ? Match.NO : Match.UNKNOWN;
    }

    private Placement undisputed(Placement placement) {
        Placement.Builder rest = Placement.newBuilder();
        for (String constraint : placement.getConstraintsList()) {
            if (rules.evaluator(constraint).filter(this::isDisputed).isEmpty()) {
                rest.addConstraints(constraint);
            }
        }
        return rest.build();
    }

    private boolean isDisputed(PlacementRules.Evaluator evaluator) {
        View view = state.get();
        List<Node> managers = OwnPlugins.managers(view);
        // This leader may have started with a jar that its record does not have yet.
        boolean isUnrecorded = managers.stream().flatMap(node -> OwnPlugins.of(view, node, evaluator.bundle()).stream())
                .anyMatch(plugin -> !plugin.getVersion().equals(evaluator.version()));
        return isUnrecorded || OwnPlugins.differ(view, managers, evaluator.bundle());
    }

    @Override
    public boolean placesTogether(View view, Service service) {
        return rules.placesTogether(view, service);
    }
}
