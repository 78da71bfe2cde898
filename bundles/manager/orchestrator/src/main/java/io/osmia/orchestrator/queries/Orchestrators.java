package io.osmia.orchestrator.queries;

import io.osmia.orchestrator.internal.enforcer.ConstraintEnforcer;
import io.osmia.orchestrator.internal.service.GlobalOrchestrator;
import io.osmia.orchestrator.internal.service.JobOrchestrator;
import io.osmia.orchestrator.internal.service.ReplicatedOrchestrator;
import io.osmia.orchestrator.internal.task.PlacementCheck;
import io.osmia.roles.Ids;
import io.osmia.scheduler.PlacementRules;
import io.osmia.store.loop.Reconciler;
import java.util.List;

/** Creates the orchestrators for dry runs. */
public final class Orchestrators {

    private Orchestrators() {}

    /** The reconcilers that create and stop tasks. The timer of periodic jobs is left out, because it never ends. */
    public static List<Reconciler> create(Ids ids, PlacementRules rules) {
        return List.of(
                new ReplicatedOrchestrator(ids, PlacementCheck.of(rules)),
                new GlobalOrchestrator(ids, rules::check),
                new JobOrchestrator(ids, rules::check),
                new ConstraintEnforcer(rules::check));
    }
}
