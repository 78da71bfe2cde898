package io.osmia.shell.internal.command;

import io.osmia.client.TaskWithCondition;
import io.osmia.model.TaskFacts;
import io.osmia.settings.ConditionRules;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.swarmkit.ListTasksRequest.Filters;
import io.osmia.wire.swarmkit.Task;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads tasks for one command, and remembers their conditions. Lists are sorted by slot, the newest task first. Not thread-safe. */
public final class TaskReader {
    private final NodeConnection session;
    private final Map<String, TaskCondition> conditions = new HashMap<>();

    public TaskReader(NodeConnection session) {
        this.session = session;
    }

    public List<Task> list(Filters.Builder filters) {
        List<TaskWithCondition> found = session.client().tasksWithConditions(filters.build());
        found.forEach(listed -> conditions.put(listed.task().getId(), listed.condition()));
        return found.stream().map(TaskWithCondition::task).sorted(TaskFacts.BY_SLOT).toList();
    }

    public List<Task> all() {
        return list(Filters.newBuilder());
    }

    public List<Task> ofService(String serviceId) {
        return list(Filters.newBuilder().addServiceIds(serviceId));
    }

    /** All stored tasks in the slot of this one, or of its global service on its node. */
    public List<Task> inSlotOf(Task task) {
        boolean hasSlot = new Slots(session).has(task);
        return ofService(task.getServiceId()).stream()
                .filter(other -> other.getSlot() == task.getSlot())
                .filter(other -> hasSlot || other.getNodeId().equals(task.getNodeId()))
                .toList();
    }

    /** For a task that no list had, such as one that was removed meanwhile, its last report decides. */
    public TaskCondition condition(Task task) {
        return Objects.requireNonNullElseGet(conditions.get(task.getId()), () -> ConditionRules.reported(task));
    }
}
