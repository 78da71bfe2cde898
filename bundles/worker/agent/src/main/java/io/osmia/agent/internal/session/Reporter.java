package io.osmia.agent.internal.session;

import io.osmia.agent.internal.task.Reports;
import io.osmia.wire.swarmkit.TaskStatus;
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

    private final Runnable waiting;
    // guarded by this
    private final LinkedHashMap<String, TaskStatus> queue = new LinkedHashMap<>();
    // guarded by this; tasks of the last batch that have not been forgotten since
    private final Set<String> taken = new HashSet<>();
    // guarded by this
    private final Set<String> volumes = new LinkedHashSet<>();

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
        }
        waiting.run();
    }

    /** Queues the statuses again for a new session. An already queued status is newer, and stays. */
    synchronized void repeat(Map<String, TaskStatus> statuses) {
        statuses.forEach(queue::putIfAbsent);
    }

    @Override
    public synchronized void forget(String taskId) {
        queue.remove(taskId);
        taken.remove(taskId);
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
        taken.clear();
        taken.addAll(batch.keySet());
        return batch;
    }

    /**
     * Returns a batch that did not arrive. It is sent first the next time, without statuses that are outdated or whose
     * task is gone.
     */
    synchronized void giveBack(Map<String, TaskStatus> batch) {
        List<String> ids = new ArrayList<>(batch.keySet());
        for (String id : ids.reversed()) {
            if (taken.contains(id) && !queue.containsKey(id)) {
                queue.putFirst(id, batch.get(id));
            }
        }
    }
}
