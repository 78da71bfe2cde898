package io.osmia.overview.internal;

import io.osmia.model.TaskFacts;
import io.osmia.wire.Unobserved;
import io.osmia.wire.osmia.TaskCounts;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;

/** The mutable form of {@link TaskCounts}. */
final class Tally {

    private int waiting;
    private int starting;
    private int running;
    private int completed;
    private int failed;

    /** @param sign 1 to count the task, -1 to undo that */
    void add(Task task, int sign) {
        if (!TaskFacts.isWanted(task)) {
            return;
        }
        int state = task.getStatus().getStateValue();
        if (state < TaskState.ASSIGNED_VALUE) {
            waiting += sign;
        } else if (state < TaskState.RUNNING_VALUE || Unobserved.is(task.getStatus())) {
            starting += sign;
        } else if (state == TaskState.RUNNING_VALUE) {
            running += sign;
        } else if (state == TaskState.COMPLETE_VALUE) {
            completed += sign;
        } else {
            failed += sign;
        }
    }

    void add(Tally other) {
        waiting += other.waiting;
        starting += other.starting;
        running += other.running;
        completed += other.completed;
        failed += other.failed;
    }

    int total() {
        return waiting + starting + running + completed + failed;
    }

    TaskCounts counts() {
        return TaskCounts.newBuilder()
                .setWaiting(waiting)
                .setStarting(starting)
                .setRunning(running)
                .setCompleted(completed)
                .setFailed(failed)
                .build();
    }
}
