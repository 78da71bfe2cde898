package io.osmia.orchestrator.internal.task;

import io.osmia.model.Rebalance;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;

/** The dirty check for a whole slot (rule 3.5). */
public final class SlotCheck {

    private final DirtyCheck check;

    public SlotCheck(DirtyCheck check) {
        this.check = check;
    }

    public boolean dirty(View view, Service service, Slot slot) {
        return slot.tasks().size() > 1
                || slot.tasks().stream().anyMatch(t -> dirty(view, service, t));
    }

    public boolean dirty(View view, Service service, Task task) {
        // A rebalance leaves a task alone whose local data have begun to count since it was marked.
        boolean bound = Rebalance.moves(service, task) && DataScheduling.returns(view, task);
        Service compared = bound ? service.toBuilder().clearUpdateStatus().build() : service;
        return check.dirtyOn(compared, task, () -> view.get(Table.NODES, task.getNodeId()));
    }
}
