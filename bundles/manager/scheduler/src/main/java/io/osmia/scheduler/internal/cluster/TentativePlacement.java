package io.osmia.scheduler.internal.cluster;

import io.osmia.model.Succession;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Places tasks in the accounting tentatively, and can take them back. The cost depends on the number of tasks, not of
 * nodes. Used by one thread at a time.
 */
public final class TentativePlacement {

    private final Accounting accounting;
    private final List<Task> placed = new ArrayList<>();
    private final List<String> touched = new ArrayList<>();
    private final List<Task> leftOut = new ArrayList<>();

    TentativePlacement(Accounting accounting) {
        this.accounting = accounting;
    }

    /** All nodes, by id. */
    public Collection<NodeState> nodes() {
        return accounting.nodes();
    }

    /** The node, or null when there is none. */
    public @Nullable NodeState node(String id) {
        return accounting.node(id);
    }

    /** Whether the task is accounted to a node. */
    public boolean has(String taskId) {
        return accounting.get(taskId) != null;
    }

    /** Places a task on the node that it names. */
    public void place(Task task) {
        placed.add(task);
        touched.add(task.getNodeId());
        accounting.place(task);
    }

    /**
     * Runs the placement of a task as if its predecessor had ended (rule 3.6.8). After an exception the next undo restores
     * the predecessor, because an abandoned thread must not touch the accounting.
     */
    public <T> T withoutPredecessor(Task task, Supplier<T> placement) {
        leaveOut(Succession.awaitedId(task));
        T result = placement.get();
        putBack();
        return result;
    }

    /** Frees the room of a placed task until the next {@link Mark#restore}. */
    public void leaveOut(String taskId) {
        if (accounting.remove(taskId) instanceof Task task) {
            leftOut.add(task);
            touched.add(task.getNodeId());
        }
    }

    private void putBack() {
        while (!leftOut.isEmpty()) {
            Task task = leftOut.removeLast();
            accounting.place(task);
            touched.add(task.getNodeId());
        }
    }

    /** Takes back all tasks. */
    public void undo() {
        shrink(0);
        touched.clear();
    }

    private void shrink(int size) {
        putBack();
        while (placed.size() > size) {
            Task last = placed.removeLast();
            // A commit may have replaced the task's entry since.
            if (accounting.get(last.getId()) == last) {
                accounting.remove(last.getId());
            }
        }
    }

    /** Marks the current position, for a partial undo. */
    public Mark mark() {
        return new Mark();
    }

    /** A position to which the tentative placement can return. */
    public final class Mark {

        private int size = placed.size();

        private Mark() {}

        /** Moves the mark to the current position. */
        public void move() {
            size = placed.size();
        }

        /** Takes back the tasks that were placed after the mark. */
        public void restore() {
            shrink(size);
        }
    }

    /** Makes all placements permanent. */
    public void keep() {
        placed.clear();
        touched.clear();
    }

    /** A growing list with the id of the node for each task that was placed, left out or put back in this round. */
    public List<String> touched() {
        return Collections.unmodifiableList(touched);
    }

    /** The nodes with active tasks of a service; some of them may not exist any more. */
    public Set<NodeState> hosts(String serviceId) {
        return accounting.hosts(serviceId);
    }

    /** See {@link Accounting#ranking}. */
    public Optional<Ranking> ranking(Ranking.Key key) {
        return accounting.ranking(key);
    }

    /** A counter that grows with each change of a node or its tasks. */
    public long changes() {
        return accounting.changes();
    }
}
