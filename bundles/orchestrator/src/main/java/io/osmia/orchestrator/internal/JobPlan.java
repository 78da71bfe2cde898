package io.osmia.orchestrator.internal;

import io.osmia.scheduler.PlacementRules.Match;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.ReplicatedJob;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The tasks that a job needs next (rules 3.3.2 to 3.3.4). Tasks of a former iteration keep their place until they have stopped: two
 * runs of a job do not overlap.
 */
final class JobPlan {

    /** How far a slot, or a node of a global job, is in the present iteration. */
    private enum Progress {
        /** It needs a task. */
        OPEN,
        /** It has one, or one that is still to stop. */
        BUSY,
        /** Its work is done, or was given up as the restart policy says. */
        OVER
    }

    private final View view;
    private final Service job;
    private final RestartRules rules;
    private final List<SlotKey> create = new ArrayList<>();
    private final List<String> shutDown = new ArrayList<>();
    private final List<String> remove = new ArrayList<>();

    private JobPlan(View view, Service job, RestartRules rules) {
        this.view = view;
        this.job = job;
        this.rules = rules;
    }

    static Plan of(View view, Service job, RestartRules rules, PlacementCheck placement) {
        JobPlan plan = new JobPlan(view, job, rules);
        if (job.getSpec().hasGlobalJob()) {
            plan.lookAtNodes(placement);
        } else {
            plan.lookAtSlots(job.getSpec().getReplicatedJob());
        }
        return plan.plan();
    }

    /**
     * For one node that has changed.
     *
     * @param there the tasks of the global job on the node, the dead ones too
     */
    static Plan of(View view, Service job, RestartRules rules, PlacementCheck placement, Node node, List<Task> there) {
        JobPlan plan = new JobPlan(view, job, rules);
        plan.lookAt(node, there, placement);
        return plan.plan();
    }

    private Plan plan() {
        return new Plan(create, shutDown, remove, List.of(), List.of());
    }

    private void lookAtSlots(ReplicatedJob asked) {
        SortedSet<SlotKey> taken = new TreeSet<>();
        long busy = 0;
        for (Map.Entry<SlotKey, List<Task>> slot : Slots.of(view, job).entrySet()) {
            tidy(slot.getValue());
            Progress progress = progress(slot.getValue());
            if (progress != Progress.OPEN) {
                taken.add(slot.getKey());
            }
            busy += progress == Progress.BUSY || isStopping(slot.getValue()) ? 1 : 0;
        }
        for (long slot = 0; slot < asked.getTotalCompletions() && busy < asked.getMaxConcurrent(); slot++) {
            SlotKey key = SlotKey.replica(job.getId(), slot);
            if (!taken.contains(key)) {
                create.add(key);
                busy++;
            }
        }
    }

    private void lookAtNodes(PlacementCheck placement) {
        SortedMap<SlotKey, List<Task>> byNode = Slots.of(view, job);
        for (Node node : view.find(Table.NODES, By.ALL)) {
            List<Task> there = byNode.remove(SlotKey.on(job.getId(), node.getId()));
            lookAt(node, there == null ? List.of() : there, placement);
        }
        byNode.values().forEach(this::tidy);
    }

    private void lookAt(Node node, List<Task> there, PlacementCheck placement) {
        tidy(there);
        Match match = placement.check(job.getSpec().getTask().getPlacement(), node);
        if (match == Match.NO || TaskStates.invalid(node)) {
            there.stream().filter(task -> Jobs.current(job, task)).forEach(this::shutDown);
        } else if (match == Match.YES && takesTasks(node) && progress(there) == Progress.OPEN) {
            create.add(SlotKey.on(job.getId(), node.getId()));
        }
    }

    private static boolean takesTasks(Node node) {
        return node.getStatus().getState() == NodeStatus.State.READY
                && node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE;
    }

    /**
     * Ends what a slot or node does not need: tasks whose work another one has done, and those of former iterations. Of the latter,
     * the ended ones become history.
     */
    private void tidy(List<Task> tasks) {
        boolean complete = tasks.stream().anyMatch(this::complete);
        for (Task task : tasks) {
            if (Jobs.current(job, task)) {
                if (complete) {
                    shutDown(task);
                }
            } else if (!TaskStates.dead(task) && !TaskStates.desires(task, TaskState.REMOVE)) {
                remove.add(task.getId());
            } else if (TaskStates.runnable(task)) {
                shutDown.add(task.getId());
            }
        }
    }

    private void shutDown(Task task) {
        if (TaskStates.runnable(task) && !TaskStates.dead(task)) {
            shutDown.add(task.getId());
        }
    }

    private Progress progress(List<Task> tasks) {
        if (tasks.stream().anyMatch(this::complete)) {
            return Progress.OVER;
        }
        List<Task> current =
                tasks.stream().filter(task -> Jobs.current(job, task)).toList();
        if (current.stream().anyMatch(TaskStates::runnable) || isStopping(tasks)) {
            return Progress.BUSY;
        }
        return current.stream()
                .max(TaskStates.BY_CREATION)
                .filter(last -> !rules.wants(job, last))
                .map(last -> Progress.OVER)
                .orElse(Progress.OPEN);
    }

    /** Whether one of them may still run, even if another one has done the work. A job does not wait for a DOWN node. */
    private boolean isStopping(List<Task> tasks) {
        return tasks.stream().anyMatch(task -> !TaskStates.stopped(view, task) && !TaskStates.unreachable(view, task));
    }

    private boolean complete(Task task) {
        return Jobs.current(job, task) && task.getStatus().getState() == TaskState.COMPLETE;
    }
}
