package io.osmia.orchestrator.internal.service;

import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.start.RestartRules;
import io.osmia.orchestrator.internal.task.PlacementCheck;
import io.osmia.orchestrator.internal.task.Slot;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.scheduler.PlacementRules.Match;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The diff for one task of a global service on each eligible node (rules 3.2.2, 3.2.3). */
final class GlobalDiff {

    private final View view;
    private final Service service;
    private final PlacementCheck placement;
    private final List<SlotKey> create = new ArrayList<>();
    private final List<String> shutDown = new ArrayList<>();
    private final List<Slot> keep = new ArrayList<>();

    private GlobalDiff(View view, Service service, PlacementCheck placement) {
        this.view = view;
        this.service = service;
        this.placement = placement;
    }

    static TaskDiff of(View view, Service service, PlacementCheck placement) {
        GlobalDiff diff = new GlobalDiff(view, service, placement);
        diff.lookAtAll();
        return diff.diff();
    }

    /**
     * The diff for a single node that has changed and may run tasks.
     *
     * @param there the tasks of the service on the node, including ended ones
     */
    static TaskDiff of(
            View view, Service service, PlacementCheck placement, Node node, List<Task> there) {
        GlobalDiff diff = new GlobalDiff(view, service, placement);
        diff.lookAt(node, there);
        return diff.diff();
    }

    private TaskDiff diff() {
        return new TaskDiff(create, shutDown, List.of(), List.of(), keep);
    }

    private void lookAtAll() {
        SortedMap<SlotKey, List<Task>> byNode = SlotTasks.of(view, service);
        for (Node node : view.find(Table.NODES, By.ALL)) {
            if (!TaskStates.invalid(node)) {
                SlotKey key = SlotKey.on(service.getId(), node.getId());
                List<Task> there = byNode.getOrDefault(key, List.of());
                byNode.remove(key);
                lookAt(node, there);
            }
        }
        byNode.values().forEach(elsewhere -> elsewhere.stream()
                .filter(TaskStates::runnable)
                .forEach(this::shutDown));
    }

    private void lookAt(Node node, List<Task> there) {
        SlotKey key = SlotKey.on(service.getId(), node.getId());
        Optional<Slot> slot = RestartRules.updatable(key, there, service);
        Match match = placement.check(service.getSpec().getTask().getPlacement(), node);
        if (match == Match.NO) {
            slot.ifPresent(s -> s.tasks().forEach(this::shutDown));
        } else if (match == Match.YES && slot.isPresent()) {
            keep.add(slot.get());
        } else if (match == Match.YES && !TaskStates.paused(node)) {
            create.add(key);
        }
    }

    private void shutDown(Task task) {
        if (TaskStates.runnable(task)) {
            shutDown.add(task.getId());
        }
    }
}
