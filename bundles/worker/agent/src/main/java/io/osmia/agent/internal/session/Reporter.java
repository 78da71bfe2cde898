package io.osmia.agent.internal.session;

import com.google.common.collect.Comparators;
import io.osmia.agent.internal.task.Reports;
import io.osmia.agent.internal.task.TaskMachine;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Holds the latest status of each task until the dispatcher has received it (rule 6.13). Tasks report from their own
 * threads; one sender takes batches and returns those that did not arrive. Also holds the volumes that have left this node.
 */
final class Reporter implements Reports {

    private static final int LARGEST_BATCH = 1024;
    private static final Duration PAUSE_PER_START = Duration.ofMillis(10);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(250);
    private static final Set<TaskState> UNDER_WAY = Set.of(TaskState.ACCEPTED, TaskState.PREPARING, TaskState.STARTING);

    private final Runnable waiting;
    // guarded by this
    private final LinkedHashMap<String, TaskStatus> queue = new LinkedHashMap<>();
    // guarded by this; tasks of the last batch that have not been forgotten since
    private final Set<String> taken = new HashSet<>();
    // guarded by this
    private final Set<String> volumes = new LinkedHashSet<>();
    // guarded by this; tasks whose last state is one of UNDER_WAY
    private final Set<String> starting = new HashSet<>();
    // guarded by this; whether the queue may have more than the progress of starts
    private boolean urgent;

    /**
     * @param waiting called whenever there is something to send; must not block
     */
    Reporter(Runnable waiting) {
        this.waiting = waiting;
    }

    @Override
    public void report(String taskId, TaskStatus status) {
        synchronized (this) {
            TaskStatus queued = queue.get(taskId);
            if (queued != null && queued.getStateValue() > status.getStateValue()) {
                return;
            }
            queue.put(taskId, status);
            boolean underWay = UNDER_WAY.contains(status.getState());
            boolean progress = starting.remove(taskId) || underWay;
            if (underWay) {
                starting.add(taskId);
            }
            urgent |= !progress || !status.getErr().isEmpty() || TaskMachine.ended(status.getState());
        }
        waiting.run();
    }

    /** The least time between two batches. Each one costs the cluster a write, so tasks that start together share them. */
    synchronized Duration pause() {
        return urgent || starting.size() < 2 ? Duration.ZERO
                : Comparators.min(PAUSE_PER_START.multipliedBy(starting.size()), LONGEST_PAUSE);
    }

    /** Queues the statuses again for a new session. An already queued status is newer, and stays. */
    synchronized void repeat(Map<String, TaskStatus> statuses) {
        statuses.forEach(queue::putIfAbsent);
        urgent = true;
    }

    @Override
    public synchronized void forget(String taskId) {
        queue.remove(taskId);
        taken.remove(taskId);
        starting.remove(taskId);
    }

    /** Queues the report that a volume was unpublished from this node. */
    void unpublished(String volumeId) {
        synchronized (this) {
            volumes.add(volumeId);
        }
        waiting.run();
    }

    /**
     * Takes the ids of the unpublished volumes. If the report is lost, the manager orders the node again to give them
     * up.
     */
    synchronized Set<String> takeVolumes() {
        Set<String> batch = new LinkedHashSet<>(volumes);
        volumes.clear();
        return batch;
    }

    /** Takes a batch, oldest first; empty when there is nothing to send. */
    Map<String, TaskStatus> take() {
        return take(LARGEST_BATCH);
    }

    /** Takes a batch of limited size. */
    synchronized Map<String, TaskStatus> take(int most) {
        Map<String, TaskStatus> batch = new LinkedHashMap<>();
        for (Map.Entry<String, TaskStatus> entry : queue.entrySet()) {
            if (batch.size() == most) {
                break;
            }
            batch.put(entry.getKey(), entry.getValue());
        }
        queue.keySet().removeAll(batch.keySet());
        urgent = !queue.isEmpty();
        taken.clear();
        taken.addAll(batch.keySet());
        return batch;
    }

    /**
     * Returns a batch that did not arrive. It is sent first the next time, without statuses that are outdated or whose
     * task is gone.
     */
    synchronized void giveBack(Map<String, TaskStatus> batch) {
        urgent = true;
        List<String> ids = new ArrayList<>(batch.keySet());
        for (String id : ids.reversed()) {
            if (taken.contains(id) && !queue.containsKey(id)) {
                queue.putFirst(id, batch.get(id));
            }
        }
    }
}
