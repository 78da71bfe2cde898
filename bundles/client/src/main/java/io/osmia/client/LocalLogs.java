package io.osmia.client;

import io.grpc.StatusRuntimeException;
import io.osmia.model.TaskFacts;
import io.osmia.wire.osmia.GetManagerStatusRequest;
import io.osmia.wire.osmia.ManagerStateGrpc;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.osmia.TaskLogsGrpc;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads the output of the tasks that run on the connected manager. This serves while the log broker does not answer, as in a
 * cluster without a leader.
 */
final class LocalLogs {

    private final OsmiaClient client;
    private final LogQuery query;

    LocalLogs(OsmiaClient client, LogQuery query) {
        this.client = client;
        this.query = query;
    }

    void read() {
        String node = connectedNode();
        ReadLogsRequest request = query.request();
        if (request.getFollow()) {
            follow(node);
            return;
        }
        List<Task> elsewhere = ranElsewhere(query.tasks(), node);
        List<String> others = elsewhere.stream().map(Task::getId).toList();
        List<String> here = request.getTaskIdsList().stream().filter(id -> !others.contains(id)).toList();
        if (!here.isEmpty() || request.getServiceIdsCount() > 0) {
            TaskLogsGrpc.newBlockingStub(client.channel())
                    .readLogs(request.toBuilder().clearTaskIds().addAllTaskIds(here).build())
                    .forEachRemaining(query::deliver);
        }
        report(elsewhere);
    }

    private void follow(String node) {
        Set<String> reported = new HashSet<>();
        try (LocalLogFollower follower = new LocalLogFollower(client)) {
            follower.follow(
                    () -> {
                        List<Task> tasks = query.tasks();
                        report(ranElsewhere(tasks, node).stream().filter(task -> reported.add(task.getId())).toList());
                        return tasks.stream().filter(task -> !reported.contains(task.getId())).toList();
                    },
                    query.request(),
                    query::deliver);
        }
    }

    private void report(List<Task> elsewhere) {
        if (!elsewhere.isEmpty()) {
            query.listener().gap(new LogGap.OnOtherNodes(elsewhere));
        }
    }

    /** The id of the manager's node; empty if the manager does not tell it, and then all tasks count as local. */
    private String connectedNode() {
        try {
            return ManagerStateGrpc.newBlockingStub(client.channel())
                    .withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                    .getManagerStatus(GetManagerStatusRequest.getDefaultInstance())
                    .getStatus()
                    .getMember()
                    .getNodeId();
        } catch (StatusRuntimeException e) {
            return "";
        }
    }

    /** The tasks that were started on other nodes, and so may have output there. */
    private static List<Task> ranElsewhere(List<Task> tasks, String node) {
        return tasks.stream()
                .filter(task -> !node.isEmpty() && !task.getNodeId().isEmpty() && !task.getNodeId().equals(node))
                .filter(task -> task.getStatus().getStateValue() >= TaskState.STARTING_VALUE)
                .sorted(TaskFacts.BY_SLOT)
                .toList();
    }
}
