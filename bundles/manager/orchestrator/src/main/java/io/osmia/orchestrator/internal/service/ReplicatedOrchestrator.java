package io.osmia.orchestrator.internal.service;

import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.PlacementCheck;
import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.roles.Ids;
import io.osmia.store.By;
import io.osmia.store.StoreLimits;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.List;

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
        return ReplicatedDiff.of(view, service, restarts.rules(), most);
    }

    /** Replaces the tasks of a node that is missing, DOWN or drained (rule 3.1.5). */
    @Override
    List<Edit> nodeChanged(View view, String nodeId, Instant now) {
        if (TaskStates.invalid(view.get(Table.NODES, nodeId))) {
            view.find(Table.TASKS, By.node(nodeId)).stream().filter(TaskStates::runnable).forEach(this::mark);
        }
        return List.of();
    }

    @Override
    List<Edit> taskEnded(View view, Service service, Task task, Instant now) {
        return owns(service.getSpec()) ? restarts.restart(view, service, task, now) : List.of();
    }
}
