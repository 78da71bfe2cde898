package io.osmia.orchestrator.internal.start;

import io.osmia.availability.TaskConditions;
import io.osmia.model.DrainDeadline;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.start.Hold;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.Optional;

/** Lets the running tasks of jobs finish on drained nodes, until the deadline of the drain (rule 3.14.6). */
public final class FinishingJobs {

    private FinishingJobs() {}

    /** Whether the task runs on a drained node. It is stopped at its deadline, so diffs can leave it alone. */
    public static boolean isFinishing(View view, Task task) {
        return view.get(Table.NODES, task.getNodeId()) instanceof Node node && TaskStates.drained(node)
                && TaskConditions.of(view, task).isWorking();
    }

    static Optional<Hold> hold(View view, Task task, Instant now) {
        return task.hasJobIteration() && isFinishing(view, task)
                && view.get(Table.NODES, task.getNodeId()) instanceof Node node
                        ? Hold.limited("the job may finish on its drained node", task, now,
                                DrainDeadline.of(node.getSpec()).orElse(DrainDeadline.DEFAULT), now)
                        : Optional.empty();
    }
}
