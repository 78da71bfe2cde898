package io.osmia.volumerecords;

import io.osmia.model.Rejections;
import io.osmia.model.Succession;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.volumerecords.DataPlacement.OnNode;
import io.osmia.volumerecords.DataPlacement.Wait;
import io.osmia.volumerecords.NodeFit.Veto;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Whether a task starts on a node that it tries, or waits for it. The first rule with an answer decides. */
enum NodeRule {

    /** The node fits, but the task waits while a move, backup or restore holds one of its volumes there. */
    BUSY_VOLUME,
    /** The node fits, but a new slot in Compose mode waits while a service outside its project writes the copy. */
    UNKNOWN_WRITER,
    /** The task starts on the node if no filter of the scheduler has a veto. */
    FITS,
    /** A pinned task waits for the node, whatever the veto is. */
    PINNED,
    /** The task waits if a move or a restore has just brought its data to the node. */
    ARRIVING,
    /** The task waits if its constraints allow the node, and a sharing service that does not spread remains there. */
    SHARED,
    /** The task waits if its constraints allow the node, the node is active, and the veto is temporary. */
    TEMPORARY;

    /** Empty if the task passes the node over. Only a pinned task waits for a removed node. */
    static Optional<DataPlacement> decide(PlacementFacts facts, String nodeId, boolean pinned) {
        if (!(facts.view().get(Table.NODES, nodeId) instanceof Node node)) {
            return pinned ? Optional.of(facts.waits().forRemovedNode(nodeId)) : Optional.empty();
        }
        DataWaits waits = facts.waits();
        Optional<Veto> veto = facts.nodes().veto(facts.use().task(), nodeId);
        Function<Veto, DataPlacement> wait = why -> waits.forNode(nodeId, why.text());
        for (NodeRule rule : values()) {
            Optional<? extends DataPlacement> answer = switch (rule) {
                case BUSY_VOLUME -> veto.isEmpty() ? waits.forOperation(List.of(nodeId)) : Optional.empty();
                case UNKNOWN_WRITER -> veto.isEmpty() ? waits.forUnknownWriter(nodeId) : Optional.empty();
                case FITS -> veto.isEmpty() ? Optional.of(new OnNode(nodeId)) : Optional.empty();
                case PINNED -> veto.filter(_ -> pinned).map(wait);
                case ARRIVING -> veto.filter(_ -> isArriving(facts, nodeId)).map(wait);
                case SHARED -> veto.filter(_ -> isShared(facts, nodeId)).map(wait);
                case TEMPORARY -> veto.filter(why -> isTemporary(facts, node, why)).map(wait);
            };
            if (answer.isPresent()) {
                return Optional.of(answer.get());
            }
        }
        return Optional.empty();
    }

    /** The answer for a node with files that are no data. */
    static Optional<DataPlacement> preferred(PlacementFacts facts, String nodeId) {
        Task task = facts.use().task();
        if (facts.view().get(Table.NODES, nodeId) == null) {
            return Optional.empty();
        }
        if (!(facts.nodes().veto(task, nodeId).orElse(null) instanceof Veto veto)) {
            return Optional.of(new OnNode(nodeId));
        }
        boolean replacesRunning = facts.view().find(Table.TASKS, By.slot(task.getServiceId(), task.getSlot())).stream()
                .anyMatch(other -> other.getNodeId().equals(nodeId) && isStopping(other));
        return replacesRunning && !veto.temporary() && facts.meetsConstraints(nodeId)
                && !DataNodes.isAway(facts.view(), nodeId)
                        ? Optional
                                .of(new Wait("the task waits until its previous task on "
                                        + DataNodes.name(facts.view(), nodeId)
                                        + " has stopped: " + veto.text(), List.of(nodeId)))
                        : Optional.empty();
    }

    /** Whether the task is to stop, and its node still observes it. */
    private static boolean isStopping(Task task) {
        return !TaskFacts.isWanted(task) && task.getStatus().getState() == TaskState.RUNNING
                && task.getStatus().getErr().isEmpty();
    }

    private static boolean isArriving(PlacementFacts facts, String nodeId) {
        return DataSlots.operations(facts.view(), List.of(nodeId), facts.use().names()).stream()
                .anyMatch(slot -> slot.getOperation().getStep() == Step.STARTING);
    }

    private static boolean isShared(PlacementFacts facts, String nodeId) {
        return facts.meetsConstraints(nodeId) && facts.sharing().remainOn(facts.use(), nodeId);
    }

    private static boolean isTemporary(PlacementFacts facts, Node node, Veto veto) {
        boolean connecting = node.getStatus().getState() != NodeStatus.State.READY;
        return facts.meetsConstraints(node.getId()) && !DataNodes.isAway(facts.view(), node.getId())
                && (connecting || veto.temporary() || getsRoom(facts, node.getId()));
    }

    /** Whether a task of the same service on the node is stopping, or will stop before this one starts. */
    private static boolean getsRoom(PlacementFacts facts, String nodeId) {
        Task task = facts.use().task();
        String awaited = Succession.awaitedId(task);
        boolean stopsFirst = awaited.isEmpty() && task.getDesiredState() == TaskState.READY;
        return facts.view().find(Table.TASKS, By.node(nodeId)).stream()
                .filter(other -> other.getServiceId().equals(task.getServiceId()) && Rejections.isOnNode(other)
                        && !other.getId().equals(awaited))
                .anyMatch(other -> !TaskFacts.isAlive(other) || (stopsFirst && other.getSlot() == task.getSlot()));
    }
}
