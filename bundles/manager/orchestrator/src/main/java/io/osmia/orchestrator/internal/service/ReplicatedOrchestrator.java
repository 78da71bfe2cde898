package io.osmia.orchestrator.internal.service;

import io.osmia.orchestrator.internal.task.PlacementCheck;
import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.roles.Ids;
import io.osmia.store.StoreLimits;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;

/** Keeps replicated services at their number of tasks (rule 3.1). */
public final class ReplicatedOrchestrator extends ServiceOrchestrator {

    private final long most = StoreLimits.ofThisProcess().tasks();

    public ReplicatedOrchestrator(Ids ids, PlacementCheck placement) {
        super(ids, placement);
    }

    @Override
    boolean owns(ServiceSpec spec) {
        return spec.hasReplicated();
    }

    @Override
    TaskDiff diff(View view, Service service) {
        return ReplicatedDiff.of(view, service, most);
    }
}
