package io.osmia.scheduler.internal;

import io.osmia.model.Succession;
import io.osmia.model.TaskFacts;
import io.osmia.model.VolumeWait;
import io.osmia.pluginhost.CallTracker;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds stop-first updates that wait for each other, as when two services swap their host ports or their full nodes (rule 3.6.8). Each
 * new task needs the place of the next one's predecessor, so one predecessor has to stop before its successor has a node.
 */
record Swaps(Round round, CallTracker tracker) {

    /** The search takes quadratic time. */
    private static final int MOST_PARTNERS = 20;

    /** The decisions for a task, with the mark that lets its predecessor stop if it is refused and part of a swap. */
    List<Decision> resolve(Task task, List<Decision> decisions) {
        Task refused = decisions.isEmpty() ? task : decisions.getFirst().task();
        if (!isWaitingSuccessor(task) || refused.getStatus().getErr().isEmpty()) {
            return decisions;
        }
        List<Task> partners = round.view.find(Table.TASKS, By.observed(TaskState.PENDING)).stream()
                .filter(other -> !other.getServiceId().equals(task.getServiceId()) && isWaitingSuccessor(other)
                        && !VolumeWait.is(other.getStatus()))
                .limit(MOST_PARTNERS).collect(Collectors.toCollection(ArrayList::new));
        List<Task> ring = ring(List.of(task), partners);
        if (ring.isEmpty()) {
            return decisions;
        }
        if (ring.stream().skip(1).anyMatch(other -> other.getStatus().getErr().isEmpty())) {
            round.plugins().retries().request(); // it may still find another node
            return decisions;
        }
        return TaskStatuses.refusal(task, refused.getStatus().getErr(), true).stream().toList();
    }

    private boolean isWaitingSuccessor(Task task) {
        return !round.tentative.has(task.getId()) && round.tentative.has(Succession.awaitedId(task))
                && round.view.get(Table.TASKS, Succession.awaitedId(task)) instanceof Task old
                && TaskFacts.isWanted(old);
    }

    /** Extends the chain until its last task fits in the place of the first one's predecessor. Empty if there is no such ring. */
    private List<Task> ring(List<Task> chain, List<Task> unvisited) {
        for (Task next : List.copyOf(unvisited)) {
            List<Task> longer = Stream.concat(chain.stream(), Stream.of(next)).toList();
            if (!unvisited.contains(next) || !canMove(longer, chain.size())) {
                continue;
            }
            unvisited.remove(next);
            List<Task> ring = canMove(longer, longer.size()) ? longer : ring(longer, unvisited);
            if (!ring.isEmpty()) {
                return ring;
            }
        }
        return List.of();
    }

    /** Whether so many tasks of the chain each fit on the node of the next one's predecessor, once all predecessors have ended. */
    private boolean canMove(List<Task> chain, int count) {
        TentativePlacement.Mark mark = round.tentative.mark();
        chain.forEach(task -> round.tentative.leaveOut(Succession.awaitedId(task)));
        int moved = 0;
        while (moved < count && tryPlace(chain.get(moved), formerNode(chain.get((moved + 1) % chain.size())))) {
            moved++;
        }
        mark.restore();
        return moved == count;
    }

    private boolean tryPlace(Task task, String nodeId) {
        boolean isBound = !task.getNodeId().isEmpty() || DataScheduling.binds(round.view, task)
                || round.volumes.filter(task).isPresent();
        if ((isBound && !nodeId.equals(formerNode(task)))
                || !(round.tentative.node(nodeId) instanceof NodeState node)) {
            return false;
        }
        Group group = Group.of(round.view, List.of(task));
        Pipeline pipeline =
                round.plugins().pipeline(group, round.candidates(group), tracker).at(round.view, task, node);
        if (!pipeline.summary(List.of(node)).isEmpty()) {
            return false;
        }
        round.tentative.place(TaskStatuses.assigned(task, node, TaskStatuses.ASSIGNED));
        return true;
    }

    private String formerNode(Task successor) {
        return Objects.requireNonNull(round.view.get(Table.TASKS, Succession.awaitedId(successor))).getNodeId();
    }
}
