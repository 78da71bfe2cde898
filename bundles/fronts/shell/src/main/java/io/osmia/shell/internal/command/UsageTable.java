package io.osmia.shell.internal.command;

import io.osmia.client.text.Amount;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.osmia.ListUsageRequest;
import io.osmia.wire.osmia.TaskUsage;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The table of {@code service top} and {@code node top}: running tasks, the busiest first. */
public final class UsageTable {

    private static final Comparator<TaskUsage> BUSIEST_FIRST =
            Comparator.comparingLong(TaskUsage::getNanoCpus).thenComparingLong(TaskUsage::getMemoryBytes).reversed();

    private UsageTable() {}

    /** Measures the tasks of the services or of the nodes, and prints them. */
    public static void print(NodeConnection session, ListUsageRequest request, OutputOptions output) {
        List<TaskUsage> measured =
                session.statistics().listUsage(request).getTasksList().stream().sorted(BUSIEST_FIRST).toList();
        if (output.printedJson(session.out(), measured)) {
            return;
        }
        Map<String, Task> tasks = tasks(session, request);
        NodeNames nodes = NodeNames.ask(session);
        Slots slots = new Slots(session);
        TextTable table = new TextTable("Task", "Node", "CPU", "Memory", "Limit", "PIDs");
        List<String> problems = new ArrayList<>();
        for (TaskUsage usage : measured) {
            Task task = tasks.get(usage.getTaskId());
            if (task != null) {
                String node = nodes.get(task.getNodeId());
                long limit = task.getSpec().getResources().getLimits().getMemoryBytes();
                table.row(
                        slots.name(task, node),
                        node,
                        usage.hasNanoCpus() ? String.format(Locale.ROOT, "%.1f %%", usage.getNanoCpus() / 1e7) : "-",
                        usage.hasMemoryBytes() ? Amount.size(usage.getMemoryBytes()) : "-",
                        limit > 0 ? Amount.size(limit) : "-",
                        usage.hasPids() ? Long.toString(usage.getPids()) : "-");
                problems.add(usage.getProblem());
            }
        }
        (problems.stream().allMatch(String::isEmpty) ? table : table.with("Error", problems)).print(session.out());
    }

    private static Map<String, Task> tasks(NodeConnection session, ListUsageRequest request) {
        ListTasksRequest.Builder list = ListTasksRequest.newBuilder();
        list.getFiltersBuilder().addAllServiceIds(request.getServiceIdsList()).addAllNodeIds(request.getNodeIdsList());
        return session.control().listTasks(list.build()).getTasksList().stream()
                .collect(Collectors.toMap(Task::getId, task -> task));
    }
}
