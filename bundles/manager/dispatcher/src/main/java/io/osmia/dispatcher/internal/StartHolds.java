package io.osmia.dispatcher.internal;

import io.osmia.model.AddressWait;
import io.osmia.model.Displacement;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;

/**
 * Holds a task back until the tasks whose room it gets have stopped (rule 4.7.4), and until it owns its addresses (rule 5.16.2). Its
 * node sees the desired state READY meanwhile, so any agent pulls the image and waits.
 */
final class StartHolds {

    private StartHolds() {}

    static boolean isHeld(Task task, View view) {
        if (AddressWait.is(task)) {
            return TaskFacts.isWanted(task);
        }
        for (String id : Displacement.awaitedIds(task)) {
            if (view.get(Table.TASKS, id) instanceof Task other && Rejections.isOnNode(other)) {
                return TaskFacts.isWanted(task);
            }
        }
        return false;
    }

    static Task held(Task task) {
        return task.toBuilder().setDesiredState(TaskState.READY).build();
    }
}
