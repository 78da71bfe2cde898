package io.osmia.orchestrator.internal.enforcer;

import io.osmia.model.ContainerTasks;
import io.osmia.model.StopCause;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.PlacementCheck;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.scheduler.PlacementRules.Match;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the tasks of a changed node if it no longer satisfies their constraints or reservations (rule 3.9). Changed
 * constraints of a service are left to the updater: otherwise a constraint that no node meets would end, at the next
 * change of any node, the tasks that the update has not reached. It also takes back the tasks that a node with a new {@link NodeFault} has not started.
 */
public final class ConstraintEnforcer implements Reconciler {

    private final PlacementCheck placement;
    private final DirtyCheck dirtyCheck;
    /**
     * The state of each changed node before its change, or its current state after a start. The entry of a paused or
     * drained node is kept until the node is active.
     */
    private final SortedMap<String, Node> nodes = new TreeMap<>();
    /** Ids of the nodes whose tasks have to be checked. */
    private final SortedSet<String> changed = new TreeSet<>();

    public ConstraintEnforcer(PlacementCheck placement) {
        this.placement = placement;
        this.dirtyCheck = new DirtyCheck(this::meets);
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.NODES, Table.SERVICES, Table.TASKS);
    }

    @Override
    public void start(View view, Instant now) {
        nodes.clear();
        view.find(Table.NODES, By.ALL).forEach(n -> nodes.put(n.getId(), n));
        changed.clear();
        changed.addAll(nodes.keySet());
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Node node && change.kind() != Change.Kind.CREATE) {
                nodes.putIfAbsent(node.getId(), change.former() instanceof Node former ? former : node);
                changed.add(node.getId());
            }
        }
    }

    @Override
    public Result decide(View view, Instant now) {
        List<Edit> edits = new ArrayList<>();
        for (String id : changed) {
            Node node = view.get(Table.NODES, id);
            if (node == null || node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE) {
                Node former = nodes.remove(id);
                if (node != null && former != null) {
                    enforce(view, node, former, edits);
                    NodeFault.begun(former, node).forEach(fault -> takeBack(view, node, fault, edits));
                }
            }
        }
        changed.clear();
        return Result.of(edits);
    }

    private void enforce(View view, Node node, Node former, List<Edit> edits) {
        RemainingResources remaining = new RemainingResources(node);
        for (Task task : view.find(Table.TASKS, By.node(node.getId()))) {
            if (!holdsResources(task) || StopCause.PREEMPTION.explains(task)) {
                continue; // the room of a victim belongs to another task already
            }
            if (ContainerTasks.is(task)) {
                continue; // a container stays on its node, because its files are there
            }
            // A successor may have been given the resources of its predecessor.
            if (!suits(view, task, node, former)
                    || !(TaskStates.isBesidePredecessor(view, task) || remaining.take(task))) {
                edits.add(TaskEdits.reject(task.getId()));
            }
            if (remaining.exhausted()) {
                return;
            }
        }
    }

    /** A task stays if no other node could take it, as when all have the fault. */
    private void takeBack(View view, Node node, NodeFault fault, List<Edit> edits) {
        List<Node> others = view.find(Table.NODES, By.ALL).stream()
                .filter(other -> other.getStatus().getState() == NodeStatus.State.READY
                        && other.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE && fault.spares(other))
                .toList();
        for (Task task : view.find(Table.TASKS, By.node(node.getId()))) {
            if (holdsResources(task) && fault.releases(view, task)
                    && others.stream().anyMatch(other -> meets(task.getSpec().getPlacement(), other))) {
                edits.add(TaskEdits.takeBack(task.getId(), fault.text));
            }
        }
    }

    /** Whether the task holds resources of its node. A global task that is still PENDING there does not. */
    private static boolean holdsResources(Task task) {
        int desired = task.getDesiredState().getNumber();
        return desired >= TaskState.ASSIGNED_VALUE
                && desired <= TaskState.COMPLETE_VALUE
                && TaskStates.observed(task) >= TaskState.ASSIGNED_VALUE
                && TaskStates.observed(task) < TaskState.COMPLETE_VALUE;
    }

    private boolean suits(View view, Task task, Node node, Node former) {
        Placement own = task.getSpec().getPlacement();
        Service service = view.get(Table.SERVICES, task.getServiceId());
        if (service == null) {
            return meets(own, node);
        }
        return meets(service.getSpec().getTask().getPlacement(), node)
                || (meets(own, node) && dirtyCheck.dirty(service, task, former));
    }

    private boolean meets(Placement wanted, Node node) {
        return wanted.getConstraintsCount() == 0 || placement.check(wanted, node) != Match.NO;
    }

    @Override
    public @Nullable Instant deadline() {
        return changed.isEmpty() ? null : Instant.EPOCH;
    }
}
