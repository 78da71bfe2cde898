package io.osmia.shell.internal.service;

import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Task;
import java.util.List;

/** The tasks of a service in the order in which they are shown. */
public final class ServiceTasks {

    private ServiceTasks() {}

    /** @param all whether to include the tasks that are kept as history */
    public static List<Task> of(NodeConnection session, String serviceId, boolean all) {
        ListTasksRequest request = ListTasksRequest.newBuilder()
                .setFilters(ListTasksRequest.Filters.newBuilder().addServiceIds(serviceId))
                .build();
        return session.control().listTasks(request).getTasksList().stream()
                .filter(task -> all || TaskFacts.isWanted(task))
                .sorted(TaskFacts.BY_SLOT)
                .toList();
    }
}
