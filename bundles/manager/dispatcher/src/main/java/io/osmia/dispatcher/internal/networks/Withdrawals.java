package io.osmia.dispatcher.internal.networks;

import io.grpc.Status;
import io.osmia.dispatcher.internal.Sink;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StopDelay;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AwaitWithdrawalResponse;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Calls of nodes that are about to stop a task (rule 5.7). Each is answered when all nodes in the task's networks have confirmed a
 * state in which the task does not serve. Used by the thread of the {@link NetworkFeed}.
 */
final class Withdrawals {

    /** The pause of a service's only task while its successor waits. All of it is an outage. */
    private static final Duration BEFORE_SUCCESSOR = Duration.ofMillis(200);

    private final Map<String, NodeFeed> nodeFeeds;
    private final List<Call> calls = new ArrayList<>();

    private static final class Call {
        private final String nodeId;
        private final String taskId;
        private final Sink<AwaitWithdrawalResponse> sink;
        /** A version of the store in which the task does not serve; 0 while it does. */
        private long version;

        Call(String nodeId, String taskId, Sink<AwaitWithdrawalResponse> sink) {
            this.nodeId = nodeId;
            this.taskId = taskId;
            this.sink = sink;
        }
    }

    private record Question(Set<String> networks, long version) {}

    /** @param nodeFeeds by node id */
    Withdrawals(Map<String, NodeFeed> nodeFeeds) {
        this.nodeFeeds = nodeFeeds;
    }

    void await(String nodeId, String taskId, Sink<AwaitWithdrawalResponse> sink) {
        calls.add(new Call(nodeId, taskId, sink));
    }

    /** Answers the calls whose task is withdrawn, and requests the confirmations that the other calls wait for. */
    void answer(View view) {
        Map<Question, Boolean> answers = new HashMap<>();
        calls.removeIf(call -> {
            boolean done = !call.sink.cancelled() && isWithdrawn(view, call, answers);
            if (done) {
                call.sink.send(
                        AwaitWithdrawalResponse.newBuilder().setPause(Times.of(pause(view, call.taskId))).build());
                call.sink.end(Status.OK);
            }
            return done || call.sink.cancelled();
        });
    }

    /** The leader decides this, because a task does not learn of new labels of its service. */
    private static Duration pause(View view, String taskId) {
        if (!(view.get(Table.TASKS, taskId) instanceof Task task)
                || !(view.get(Table.SERVICES, task.getServiceId()) instanceof Service service)) {
            return StopDelay.USUAL;
        }
        ServiceSpec spec = service.getSpec();
        if (spec.getReplicated().getReplicas() == 1 && !ServiceSettings.STOP_DELAY.isSet(spec)) {
            List<Task> tasks = view.find(Table.TASKS, By.service(service.getId()));
            if (tasks.stream().noneMatch(other -> NetworkFacts.serves(view, other))
                    && tasks.stream().anyMatch(other -> other.getDesiredState() == TaskState.READY)) {
                return BEFORE_SUCCESSOR;
            }
        }
        return StopDelay.of(spec);
    }

    private boolean isWithdrawn(View view, Call call, Map<Question, Boolean> answers) {
        Task task = view.get(Table.TASKS, call.taskId);
        if (task == null || !task.getNodeId().equals(call.nodeId)) {
            return true;
        }
        if (NetworkFacts.serves(view, task)) {
            return false; // the node got the order to stop before this loop saw that commit
        }
        call.version = call.version == 0 ? view.version() : call.version;
        return answers.computeIfAbsent(
                new Question(NetworkFacts.networks(task), call.version), question -> allConfirm(view, question));
    }

    /**
     * Whether all nodes in the networks have confirmed the version. A node that is not connected still has its rules,
     * so it is waited for until it is DOWN.
     */
    private boolean allConfirm(View view, Question question) {
        boolean all = true;
        for (Node node : view.find(Table.NODES, By.ALL)) {
            if (confirms(node) && node.getAttachmentsList().stream()
                    .anyMatch(attachment -> question.networks().contains(attachment.getNetwork().getId()))) {
                NodeFeed nodeFeed = nodeFeeds.get(node.getId());
                all &= nodeFeed != null && nodeFeed.hasConfirmed(question.version());
            }
        }
        return all;
    }

    /**
     * Whether to wait for the node's confirmation. Nodes that are DOWN or have no networks
     * never send one.
     */
    private static boolean confirms(Node node) {
        return !NetworkFacts.isDown(node) && node.getDescription().getEngine().containsLabels(NetworkLabels.ROUTES);
    }

    void stop() {
        calls.forEach(call -> call.sink.end(NetworkFeed.STOPPED));
        calls.clear();
    }
}
