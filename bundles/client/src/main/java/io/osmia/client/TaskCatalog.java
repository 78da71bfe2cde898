package io.osmia.client;

import com.google.common.util.concurrent.Futures;
import io.grpc.Status;
import io.osmia.model.TaskFacts;
import io.osmia.settings.ConditionRules;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.osmia.ListTaskConditionsRequest;
import io.osmia.wire.osmia.ListTaskConditionsResponse;
import io.osmia.wire.osmia.TasksGrpc;
import io.osmia.wire.swarmkit.GetTaskRequest;
import io.osmia.wire.swarmkit.GetTaskResponse;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds tasks by {@code service.slot} and {@code service.node}, names that no manager stores. */
final class TaskCatalog {

    private final OsmiaClient client;

    TaskCatalog(OsmiaClient client) {
        this.client = client;
    }

    Catalog.Calls<Task> calls() {
        return new Catalog.Calls<>(
                "task",
                id -> Futures.lazyTransform(
                        client.futureControl().getTask(GetTaskRequest.newBuilder().setTaskId(id).build()),
                        GetTaskResponse::getTask),
                (names, prefixes) -> names.isEmpty()
                        ? list(ListTasksRequest.Filters.newBuilder().addAllIdPrefixes(prefixes))
                        : named(names.getFirst()),
                all -> Stream.empty());
    }

    List<TaskWithCondition> withConditions(ListTasksRequest.Filters filters) {
        return ExpectedStatus.emptyOn(() -> askConditions(filters), Status.Code.UNIMPLEMENTED)
                .orElseGet(() -> EstimatedConditions.of(client, list(filters.toBuilder())));
    }

    private List<TaskWithCondition> askConditions(ListTasksRequest.Filters filters) {
        ListTaskConditionsResponse response = TasksGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listTaskConditions(ListTaskConditionsRequest.newBuilder().setFilters(filters).build());
        return response.getTasksList().stream().map(entry -> new TaskWithCondition(entry.getTask(), condition(entry)))
                .toList();
    }

    private static TaskCondition condition(ListTaskConditionsResponse.Entry entry) {
        try {
            return TaskCondition.valueOf(entry.getCondition());
        } catch (IllegalArgumentException ofNewerManager) {
            return ConditionRules.reported(entry.getTask());
        }
    }

    private List<Task> list(ListTasksRequest.Filters.Builder filters) {
        return client.control().listTasks(ListTasksRequest.newBuilder().setFilters(filters).build()).getTasksList();
    }

    private List<Task> named(String name) {
        int dot = name.indexOf('.'); // the first dot: the name of a node may contain dots, that of a service may not
        if (dot < 0) {
            return List.of();
        }
        List<Service> services = client.control().listServices(ListServicesRequest.newBuilder()
                .setFilters(ListServicesRequest.Filters.newBuilder().addNames(name.substring(0, dot)))
                .build()).getServicesList();
        if (services.size() != 1) {
            return List.of();
        }
        String slotOrNode = name.substring(dot + 1);
        List<Task> all = list(ListTasksRequest.Filters.newBuilder().addServiceIds(services.getFirst().getId()));
        List<Task> inSlot = current(all, task -> Long.toUnsignedString(task.getSlot()).equals(slotOrNode));
        if (!inSlot.isEmpty()) {
            return inSlot;
        }
        List<String> nodes = client.nodes().list().stream()
                .filter(node -> NodeName.of(node).equals(slotOrNode))
                .map(Node::getId)
                .toList();
        return current(all, task -> task.getSlot() == 0
                && (task.getNodeId().equals(slotOrNode) || nodes.contains(task.getNodeId())));
    }

    /** The matching tasks that should run, or the newest matching task if none should. */
    private static List<Task> current(List<Task> all, Predicate<Task> matches) {
        List<Task> matching = all.stream().filter(matches).sorted(TaskFacts.BY_SLOT).toList();
        List<Task> wanted = matching.stream().filter(TaskFacts::isWanted).toList();
        return wanted.isEmpty() ? matching.stream().limit(1).toList() : wanted;
    }
}
