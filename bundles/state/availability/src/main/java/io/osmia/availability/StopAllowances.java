package io.osmia.availability;

import io.osmia.settings.ConditionRules;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.StopTerms;
import io.osmia.wire.swarmkit.Task;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/** The user's overrides of the gate for planned stops (rule 3.19.5). */
public final class StopAllowances {
    public static final RecordKind<StopTerms> TERMS =
            new RecordKind<>("osmia.stop-terms", "overrides of the gate for planned stops",
                    StopTerms.getDefaultInstance(), true);

    private StopAllowances() {}

    /** Lets these tasks of the service pass the gate. */
    public static void allow(Tx tx, String serviceId, Collection<String> taskIds) {
        StopTerms terms = TERMS.get(tx, serviceId);
        Set<String> allowed = new TreeSet<>(terms.getAllowedTaskIdsList());
        allowed.removeIf(id -> tx.get(Table.TASKS, id) == null);
        allowed.addAll(taskIds);
        TERMS.put(tx, serviceId, terms.toBuilder().clearAllowedTaskIds().addAllAllowedTaskIds(allowed).build());
    }

    /** Whether a user has allowed each ready one of the tasks to stop. */
    static boolean cover(View view, Collection<Task> tasks) {
        return tasks.stream().filter(task -> ConditionRules.reported(task).isUp())
                .allMatch(task -> TERMS.get(view, task.getServiceId()).getAllowedTaskIdsList().contains(task.getId()));
    }
}
