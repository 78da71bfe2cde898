package io.osmia.scheduler.internal.preemption;

import io.osmia.model.TaskFacts;
import io.osmia.settings.Priority;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Keeps the priority in the tasks' copies of their service's labels up to date. Nodes read it there for an eviction, and a new priority
 * replaces no task (rule 4.7.1).
 */
public final class PriorityLabels {

    private final Priorities priorities;
    private final SortedSet<String> outdated = new TreeSet<>();

    public PriorityLabels(Priorities priorities) {
        this.priorities = priorities;
    }

    public void check(Task task) {
        if (Priority.of(task.getServiceAnnotations()) != priorities.of(task.getServiceId())
                && !task.getServiceId().isEmpty() && TaskFacts.isAlive(task)) {
            outdated.add(task.getId());
        }
    }

    public boolean anyOutdated() {
        return !outdated.isEmpty();
    }

    public List<Edit> takeEdits() {
        List<Edit> edits = outdated.stream().map(id -> Edit.of("priority of task", id, tx -> renew(tx, id))).toList();
        outdated.clear();
        return edits;
    }

    private static void renew(Tx tx, String taskId) {
        if (tx.get(Table.TASKS, taskId) instanceof Task task
                && tx.get(Table.SERVICES, task.getServiceId()) instanceof Service service
                && Priority.of(service) != Priority.of(task.getServiceAnnotations())) {
            Task.Builder renewed = task.toBuilder();
            renewed.getServiceAnnotationsBuilder().putLabels(ServiceSettings.PRIORITY.key(),
                    Integer.toString(Priority.of(service)));
            tx.update(Table.TASKS, renewed.build());
        }
    }
}
