package io.osmia.orchestrator.internal;

import io.osmia.orchestrator.JobIteration;
import io.osmia.roles.Ids;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.Rejections;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Runs the tasks of jobs until each has completed once (rule 3.3). */
public final class JobOrchestrator extends ServiceOrchestrator {

    public JobOrchestrator(Ids ids, PlacementCheck placement, Duration oldTaskTimeout) {
        super(ids, placement, oldTaskTimeout);
    }

    @Override
    boolean owns(ServiceSpec spec) {
        return JobIteration.isJob(spec);
    }

    @Override
    Plan plan(View view, Service service) {
        return JobPlan.of(view, service, restarts.rules(), placement);
    }

    /** Plans the job again, since the ended task may have held up a new one. */
    @Override
    void leftoverEnded(String serviceId) {
        mark(serviceId);
    }

    @Override
    List<Edit> nodeChanged(View view, String nodeId, Instant now) {
        Node node = view.get(Table.NODES, nodeId);
        List<Task> there = view.find(Table.TASKS, By.node(nodeId)).stream()
                .filter(task -> known.contains(task.getServiceId()))
                .toList();
        if (node != null && !TaskStates.invalid(node)) {
            return reconcile(view, node, there, now);
        }
        List<Edit> edits = new ArrayList<>();
        for (Task task : there) {
            Service service = view.get(Table.SERVICES, task.getServiceId());
            if (node == null && service != null && service.getSpec().hasGlobalJob()) {
                edits.add(new TaskEdits.Delete(task.getId()));
            } else if (!Rejections.isOver(task)) {
                mark(task);
                mark(task.getServiceId());
            }
        }
        return edits;
    }

    private List<Edit> reconcile(View view, Node node, List<Task> there, Instant now) {
        List<Edit> edits = new ArrayList<>();
        for (String id : known) {
            Service service = view.get(Table.SERVICES, id);
            if (service != null && service.getSpec().hasGlobalJob()) {
                List<Task> own =
                        there.stream().filter(task -> task.getServiceId().equals(id)).toList();
                Plan plan = JobPlan.of(view, service, restarts.rules(), placement, node, own);
                edits.addAll(edits(view, service, plan, now));
            }
        }
        return edits;
    }

    @Override
    List<Edit> taskEnded(View view, Service service, Task task, Instant now) {
        if (!owns(service.getSpec())) {
            return List.of();
        }
        if (task.getStatus().getState() == TaskState.COMPLETE || !Jobs.current(service, task)) {
            mark(service.getId());
            return List.of();
        }
        boolean stays = service.getSpec().hasReplicatedJob()
                || GlobalPlan.mayHave(view.get(Table.NODES, task.getNodeId()), service, placement);
        return stays
                ? restarts.restart(view, service, task, now)
                : List.of(new TaskEdits.Desire(task.getId(), TaskState.SHUTDOWN));
    }
}
