package io.osmia.scheduler.internal.preemption;

import io.osmia.availability.StopGate;
import io.osmia.model.Displacement;
import io.osmia.model.StopCause;
import io.osmia.model.TaskFacts;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.settings.Priority;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The tasks that have to end so that another one fits on their node.
 *
 * @param freed the node without them
 * @param victims those that are stopped for it
 * @param stopping those that stop anyway
 * @param priority the highest of the victims; the lowest integer without any
 */
public record Room(NodeState freed, List<Task> victims, List<Task> stopping, int priority) {

    public static boolean isStopping(Task task) {
        return !TaskFacts.isAlive(task) || StopCause.PREEMPTION.explains(task);
    }

    /** The cheaper room has victims of a lower priority, fewer of them, fewer that run, or nothing to wait for. */
    int compareCost(Room other) {
        if (priority != other.priority) {
            return Integer.compare(priority, other.priority);
        }
        if (victims.size() != other.victims.size()) {
            return Integer.compare(victims.size(), other.victims.size());
        }
        return victims.isEmpty() ? Boolean.compare(other.stopping.isEmpty(), stopping.isEmpty())
                : Integer.compare(runningVictims(), other.runningVictims());
    }

    private int runningVictims() {
        int running = 0;
        for (Task victim : victims) {
            running += TaskFacts.isRunning(victim) ? 1 : 0;
        }
        return running;
    }

    /**
     * Marks the victims, and makes the task wait for their end (rule 4.7.4).
     *
     * @return false, without any change, if the room is no longer to be had in this way
     */
    public boolean claim(Tx tx, Task task, Task.Builder assigned) {
        for (Task other : stopping) {
            // It may be the victim of an earlier decision that was dropped.
            if (tx.get(Table.TASKS, other.getId()) instanceof Task stored && !isStopping(stored)) {
                return false;
            }
        }
        List<Task> awaited = storedVictims(tx, task).orElse(null);
        if (awaited == null) {
            return false;
        }
        Optional<String> veto = StopGate.pass(tx, StopCause.PREEMPTION, awaited,
                permit -> awaited.forEach(victim -> permit.displace(victim, task)));
        if (veto.isPresent()) {
            return false;
        }
        awaited.addAll(stopping);
        if (!awaited.isEmpty()) {
            Displacement.await(assigned, awaited);
        }
        return true;
    }

    /** The victims as the transaction has them; empty if one of them no longer gives way to the task. */
    public Optional<List<Task>> storedVictims(Tx tx, Task task) {
        if (!(tx.get(Table.SERVICES, task.getServiceId()) instanceof Service own)) {
            return Optional.empty();
        }
        List<Task> found = new ArrayList<>(victims.size() + stopping.size());
        for (Task victim : victims) {
            if (!(tx.get(Table.TASKS, victim.getId()) instanceof Task stored) || isStopping(stored)
                    || VictimRules.isKeptByData(tx, stored)
                    || !(tx.get(Table.SERVICES, stored.getServiceId()) instanceof Service service)
                    || Priority.of(service) >= Priority.of(own)) {
                return Optional.empty();
            }
            found.add(stored);
        }
        return Optional.of(found);
    }
}
