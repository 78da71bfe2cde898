package io.osmia.listener.access;

import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.osmia.settings.DockerSocket;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.transport.Caller;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.AuditRecord;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Objects;

/**
 * Turns a call that a node makes for one of its tasks into the call of a viewer (rule 7.9.9). {@link Authorization} checks the claim, at the
 * start and with each message.
 */
public final class TaskViewers implements ServerInterceptor {

    static final Attributes.Key<Claim> CLAIM = Attributes.Key.create("osmia-task-viewer");

    /** @param node the peer that claims to run the task */
    record Claim(Caller node, String taskId) {

        /** The desired state counts too, because the node reports the observed state itself. */
        boolean holds(View view) {
            Task task = view.get(Table.TASKS, taskId);
            return task != null
                    && task.getNodeId().equals(node.nodeId())
                    && DockerSocket.of(task) == DockerSocket.VIEWER
                    && task.getDesiredStateValue() < TaskState.SHUTDOWN_VALUE
                    && task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE;
        }
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String taskId = headers.get(Caller.TASK);
        if (taskId == null) {
            return next.startCall(call, headers);
        }
        headers.discardAll(Caller.TASK); // the leader gets the call as that of a viewer
        Caller node = Objects.requireNonNull(call.getAttributes().get(Callers.CALLER));
        // One quota for all tasks of a node.
        Caller viewer =
                new Caller(Caller.TASKS_OF + node.nodeId(), ClientRole.VIEWER.inCertificate(), node.organization(),
                        node.remoteAddress(), false, node.expired(), false);
        Attributes attributes = call.getAttributes().toBuilder()
                .set(Callers.CALLER, viewer)
                .set(Callers.AUDITED, AuditRecord.newBuilder().setName(taskId).setRole(ClientRole.VIEWER.word())
                        .setWay("task").setAddress(node.remoteAddress()).build())
                .set(CLAIM, new Claim(node, taskId))
                .discard(Caller.USER)
                .discard(Callers.CHAIN) // a node keeps its connection during a rotation of the root
                .build();
        return next.startCall(new SimpleForwardingServerCall<>(call) {
            @Override
            public Attributes getAttributes() {
                return attributes;
            }
        }, headers);
    }
}
