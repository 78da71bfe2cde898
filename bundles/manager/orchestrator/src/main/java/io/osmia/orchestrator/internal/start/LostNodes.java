package io.osmia.orchestrator.internal.start;

import io.osmia.model.ExecutorClaims;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.TaskStates;
import io.osmia.settings.NodeLossPolicy;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.PinnedTasks;
import io.osmia.wire.Interruptions;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides how long the tasks on DOWN nodes, and those that ended with their engine, stay in their slots (rule 3.13). */
public final class LostNodes {

    /** By the id of a DOWN node, since when it is DOWN. */
    private final SortedMap<String, Instant> since = new TreeMap<>();

    public void start(View view, Instant now) {
        since.clear();
        view.find(Table.NODES, By.ALL).stream().filter(TaskStates::down).forEach(node -> since(node, now));
    }

    /** For a task without a stored beginning, a new leader counts from the node's last change, which is not earlier. */
    private Instant since(Node node, Instant now) {
        Instant changed = Times.of(node.getMeta().getUpdatedAt());
        return since.computeIfAbsent(node.getId(), id -> changed.isAfter(now) ? now : changed);
    }

    /** Follows a change of a node, and returns whether the node was DOWN and no longer is. */
    public boolean returns(Change.Kind kind, Node node, Instant now) {
        if (kind != Change.Kind.REMOVE && TaskStates.down(node)) {
            since.putIfAbsent(node.getId(), now);
            return false;
        }
        return since.remove(node.getId()) != null;
    }

    /** Whether the task has lost its node or its engine, and its slot still waits for it. */
    public boolean keeps(View view, Task task, Instant now) {
        return ofLostNode(view, task, now).isPresent();
    }

    /** Why the task stays in its slot although it cannot stay on its node. */
    public Optional<Hold> hold(View view, Task task, Instant now) {
        return FinishingJobs.hold(view, task, now).or(() -> ofLostNode(view, task, now));
    }

    private Optional<Hold> ofLostNode(View view, Task task, Instant now) {
        if (!(view.get(Table.NODES, task.getNodeId()) instanceof Node node)
                || !(Rejections.isOnNode(task) ? TaskStates.down(node) : lacksEngine(task, node))
                || TaskStates.drained(node)
                || !(view.get(Table.SERVICES, task.getServiceId()) instanceof Service service)) {
            return Optional.empty();
        }
        if (PinnedTasks.isKept(view, task)) {
            return Optional.of(Hold.unlimited("the task is not replaced, because its volumes are on its node", true));
        }
        NodeLossPolicy policy = NodeLossPolicy.of(service.getSpec());
        if (policy.replacesAtOnce()) {
            return Optional.empty();
        }
        Instant lost = Rejections.isOnNode(task) ? since(node, now) : TaskFacts.reported(task); // the start of a plan lists no nodes
        String reason = "the task is not replaced yet, because of the label osmia.on-node-lost";
        return policy.equals(NodeLossPolicy.KEEP) ? Optional.of(Hold.unlimited(reason, false))
                : Hold.limited(reason, task, lost, policy.patience(), now);
    }

    /** Rule 3.13.5. */
    private static boolean lacksEngine(Task task, Node node) {
        return TaskStates.runnable(task) && Interruptions.is(task.getStatus())
                && !ExecutorClaims.lostEngines(node.getDescription().getEngine()).isEmpty();
    }
}
