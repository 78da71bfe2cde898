package io.osmia.orchestrator.internal.service;

import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.start.FinishingJobs;
import io.osmia.orchestrator.internal.start.RestartRules;
import io.osmia.orchestrator.internal.task.Jobs;
import io.osmia.orchestrator.internal.task.PlacementCheck;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.orchestrator.periodic.PeriodicJob;
import io.osmia.scheduler.PlacementRules.Match;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.JobRun;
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
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Computes the tasks that a job needs next (rules 3.3.2 to 3.3.4). Tasks of a former iteration count as running until they
 * have stopped, so two runs of a job do not overlap.
 */
final class JobDiff {

    /** The progress of a slot, or of a node of a global job, in the current iteration. */
    private enum Progress {
        /** The slot needs a task. */
        OPEN,
        /** The slot has a task that is to run, or that has not stopped yet. */
        BUSY,
        /** A task has completed, or the restart policy allows no further attempt. */
        OVER
    }

    private final View view;
    private final Service job;
    /** False for a periodic job between its runs: it gets no task, and those that are left stop. */
    private final boolean running;
    private final List<SlotKey> create = new ArrayList<>();
    private final List<String> shutDown = new ArrayList<>();
    private final List<String> remove = new ArrayList<>();
    private long completed;
    private long givenUp;
    private boolean unfinished;

    private JobDiff(View view, Service job) {
        this.view = view;
        this.job = job;
        this.running = PeriodicJob.isRunning(view, job);
    }

    static JobDiff of(View view, Service job, PlacementCheck placement) {
        JobDiff diff = new JobDiff(view, job);
        if (job.getSpec().hasGlobalJob()) {
            diff.lookAtNodes(placement);
        } else {
            diff.lookAtSlots(job.getSpec().getReplicatedJob());
        }
        return diff;
    }

    /**
     * The diff for a single node that has changed.
     *
     * @param there the tasks of the global job on the node, including ended ones
     */
    static TaskDiff of(View view, Service job, PlacementCheck placement, Node node,
            List<Task> there) {
        JobDiff diff = new JobDiff(view, job);
        diff.lookAt(node, there, placement);
        return diff.diff();
    }

    TaskDiff diff() {
        return new TaskDiff(running ? create : List.of(), shutDown, remove, List.of(), List.of());
    }

    /** The result of the present iteration, once no slot or node has work left. */
    Optional<JobRun.Result> result() {
        if (!running || unfinished) {
            return Optional.empty();
        }
        return Optional.of(completed > 0 && givenUp == 0 ? JobRun.Result.SUCCEEDED : JobRun.Result.FAILED);
    }

    private void lookAtSlots(ReplicatedJob asked) {
        SortedSet<SlotKey> taken = new TreeSet<>();
        long busy = 0;
        for (Map.Entry<SlotKey, List<Task>> slot : SlotTasks.of(view, job).entrySet()) {
            tidy(slot.getValue());
            Progress progress = counted(slot.getValue());
            if (progress != Progress.OPEN) {
                taken.add(slot.getKey());
            }
            busy += progress == Progress.BUSY || isStopping(slot.getValue()) ? 1 : 0;
        }
        unfinished |= taken.stream().filter(key -> key.slot() < asked.getTotalCompletions()).count() < asked
                .getTotalCompletions();
        for (long slot = 0; slot < asked.getTotalCompletions() && busy < asked.getMaxConcurrent(); slot++) {
            SlotKey key = SlotKey.replica(job.getId(), slot);
            if (!taken.contains(key)) {
                create.add(key);
                busy++;
            }
        }
    }

    private void lookAtNodes(PlacementCheck placement) {
        SortedMap<SlotKey, List<Task>> byNode = SlotTasks.of(view, job);
        for (Node node : view.find(Table.NODES, By.ALL)) {
            List<Task> there = byNode.remove(SlotKey.on(job.getId(), node.getId()));
            lookAt(node, there == null ? List.of() : there, placement);
        }
        byNode.values().forEach(this::tidy);
    }

    private void lookAt(Node node, List<Task> there, PlacementCheck placement) {
        tidy(there);
        Match match = placement.check(job.getSpec().getTask().getPlacement(), node);
        boolean finishing =
                there.stream().anyMatch(task -> Jobs.current(job, task) && FinishingJobs.isFinishing(view, task));
        if (match == Match.NO || (TaskStates.invalid(node) && !finishing)) {
            there.stream().filter(task -> Jobs.current(job, task)).forEach(this::shutDown);
            // The run of a periodic job does not wait for the node, and fails if the node had not done its work.
            if (there.stream().anyMatch(this::complete)) {
                completed++;
            } else if (there.stream().anyMatch(task -> Jobs.current(job, task))) {
                givenUp++;
            }
        } else if (counted(there) == Progress.OPEN && takesTasks(node)) {
            unfinished = true;
            if (match == Match.YES) {
                create.add(SlotKey.on(job.getId(), node.getId()));
            }
        }
    }

    private static boolean takesTasks(Node node) {
        return node.getStatus().getState() == NodeStatus.State.READY
                && node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE;
    }

    /**
     * Ends the surplus tasks of a slot or node: those beside a completed task, and those of former iterations. Tasks of
     * former iterations that have already ended stay as history.
     */
    private void tidy(List<Task> tasks) {
        boolean complete = tasks.stream().anyMatch(this::complete);
        for (Task task : tasks) {
            if (Jobs.current(job, task)) {
                if (complete || !running) {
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

    /** The progress of a slot or node, which is also counted for the result. */
    private Progress counted(List<Task> tasks) {
        Progress progress = progress(tasks);
        if (tasks.stream().anyMatch(this::complete)) {
            completed++;
        } else if (progress == Progress.OVER) {
            givenUp++;
        }
        unfinished |= progress == Progress.BUSY;
        return progress;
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
                .filter(last -> !RestartRules.wants(job, last, tasks))
                .map(last -> Progress.OVER)
                .orElse(Progress.OPEN);
    }

    /**
     * Whether one of the tasks may still run, even if another one has completed. A job does not wait for a DOWN node.
     */
    private boolean isStopping(List<Task> tasks) {
        return tasks.stream().anyMatch(task -> !TaskStates.stopped(view, task) && !TaskStates.unreachable(view, task));
    }

    private boolean complete(Task task) {
        return Jobs.current(job, task) && task.getStatus().getState() == TaskState.COMPLETE;
    }
}
