package io.osmia.orchestrator.internal.service;

import static io.osmia.store.RecordKind.STAGED_UPDATE;
import io.osmia.model.StopCause;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.PlacementCheck;
import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.roles.Ids;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.osmia.StagedUpdate.Phase;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps one task of each global service on each eligible node (rule 3.2). */
public final class GlobalOrchestrator extends ServiceOrchestrator {

    public GlobalOrchestrator(Ids ids, PlacementCheck placement) {
        super(ids, placement);
    }

    @Override
    boolean owns(ServiceSpec spec) {
        return spec.hasGlobal();
    }

    @Override
    TaskDiff diff(View view, Service service) {
        return GlobalDiff.of(view, service, placement);
    }

    @Override
    List<Edit> nodeChanged(View view, String nodeId, Instant now) {
        Node node = view.get(Table.NODES, nodeId);
        if (node == null) {
            return tasksOn(view, nodeId)
                    .map(t -> TaskEdits.delete(t.getId(), StopCause.NODE_LOST))
                    .toList();
        }
        return TaskStates.invalid(node) || TaskStates.paused(node) ? List.of() : reconcile(view, node, now);
    }

    private Stream<Task> tasksOn(View view, String nodeId) {
        return view.find(Table.TASKS, By.node(nodeId)).stream().filter(t -> known.contains(t.getServiceId()));
    }

    private List<Edit> reconcile(View view, Node node, Instant now) {
        SortedMap<String, List<Task>> there = new TreeMap<>();
        tasksOn(view, node.getId())
                .forEach(t -> there.computeIfAbsent(t.getServiceId(), k -> new ArrayList<>()).add(t));
        List<Edit> edits = new ArrayList<>();
        for (String id : known) {
            Service service = view.get(Table.SERVICES, id);
            if (STAGED_UPDATE.get(view, id).getPhase() != Phase.NONE) {
                mark(id);
            } else if (service != null && !isMarked(id)) {
                // A marked service gets its whole diff next. An update that begins there would adopt a task that is created here.
                TaskDiff diff = GlobalDiff.of(
                        view, service, placement, node, there.getOrDefault(id, List.of()));
                edits.addAll(edits(view, service, diff, now));
                if (diff.keep().stream().anyMatch(slot -> check.dirty(view, service, slot))) {
                    // the updater replaces the outdated task at its own pace
                    mark(id);
                }
            }
        }
        return edits;
    }
}
