package io.osmia.simulation;

import static io.osmia.simulation.Rules.require;
import io.osmia.model.Rejections;
import io.osmia.store.Change;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.ReplicatedJob;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Invariants that hold after each commit that changes tasks of a job (rule 3.3). */
final class JobRules {

    private JobRules() {}

    static void look(Service job, List<Change<Task>> changes, List<Task> tasks, View view) {
        for (Change<Task> change : changes) {
            if (change.kind() == Change.Kind.CREATE) {
                created(job, change.object(), tasks, view);
            }
        }
    }

    private static void created(Service job, Task task, List<Task> tasks, View view) {
        List<Task> there = tasks.stream()
                .filter(other -> isCurrent(job, other) && place(job, other).equals(place(job, task)))
                .toList();
        require(there.stream().noneMatch(JobRules::isComplete), "what is complete does not run again", task);
        require(there.stream().filter(JobRules::mayRun).count() == 1, "a slot has one task that is wanted", task);
        if (job.getSpec().hasReplicatedJob()) {
            ReplicatedJob asked = job.getSpec().getReplicatedJob();
            require(task.getSlot() < asked.getTotalCompletions(), "a job has as many slots as completions", task);
            Set<String> busy = tasks.stream()
                    .filter(other -> mayRun(other) || isStopping(other, view))
                    .map(other -> place(job, other))
                    .collect(Collectors.toSet());
            // A replacement takes the place of a task that was counted before a lost node came back with more.
            require(task.getDesiredState() == TaskState.READY || busy.size() <= asked.getMaxConcurrent(),
                    "no more tasks than may run at once", busy);
        }
    }

    /** A job does not wait for the tasks of a DOWN node. */
    private static boolean isStopping(Task task, View view) {
        return Rejections.isOnNode(task)
                && view.get(Table.NODES, task.getNodeId()) != null
                && !Rules.isOnDownNode(task, view);
    }

    private static boolean mayRun(Task task) {
        return Rules.wanted(task) && !Rules.ended(task);
    }

    static boolean isComplete(Task task) {
        return task.getStatus().getState() == TaskState.COMPLETE;
    }

    static boolean isCurrent(Service job, Task task) {
        return task.getJobIteration().equals(job.getJobStatus().getJobIteration());
    }

    /** The slot, or the node of a global job. */
    static String place(Service job, Task task) {
        ServiceSpec spec = job.getSpec();
        return spec.hasGlobalJob() ? task.getNodeId() : Long.toString(task.getSlot());
    }
}
