package io.osmia.dispatcher.internal.execs;

import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.osmia.availability.TaskConditions;
import io.osmia.dispatcher.rendezvous.Protocol;
import io.osmia.dispatcher.rendezvous.Rendezvous;
import io.osmia.model.NodeSoftware;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.teams.TeamScope;
import io.osmia.text.HostPort;
import io.osmia.transport.Caller;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.osmia.AttendExecsRequest;
import io.osmia.wire.osmia.ExecInput;
import io.osmia.wire.osmia.ExecOutput;
import io.osmia.wire.osmia.TaskExecsGrpc;
import io.osmia.wire.osmia.WaitingExec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code osmia.v1.TaskExecs}: connects the call of a client with a call of the task's node. */
@Component(service = BindableService.class)
public final class TaskExecsService extends TaskExecsGrpc.TaskExecsImplBase implements Protocol<ExecInput, ExecOutput> {

    private final Supplier<View> state;
    private final Rendezvous<ExecInput, ExecOutput> rendezvous;

    @Activate
    public TaskExecsService(@Reference Leadership leadership, @Reference Store store, @Reference Ids ids) {
        state = store::view;
        rendezvous = new Rendezvous<>(this, state, ids::next);
    }

    @Override
    public void attend(AttendExecsRequest request, StreamObserver<WaitingExec> node) {
        rendezvous.register(node);
    }

    @Override
    public StreamObserver<ExecInput> exec(StreamObserver<ExecOutput> client) {
        String role = Caller.currentRole();
        return rendezvous.call(client, start -> route(start, TeamScope.view(state.get(), role)));
    }

    @Override
    public StreamObserver<ExecOutput> answer(StreamObserver<ExecInput> node) {
        return rendezvous.answer(node);
    }

    private Rendezvous.Destination<ExecInput> route(ExecInput start, View view) throws StatusException {
        String taskId = start.getStart().getTaskId();
        @Nullable Task task = view.get(Table.TASKS, taskId);
        if (task == null) {
            throw Status.NOT_FOUND.withDescription("task " + taskId + " not found").asException();
        }
        String objection = objection(task, TaskConditions.of(view, task));
        if (!objection.isEmpty()) {
            throw Status.FAILED_PRECONDITION.withDescription("task " + taskId + objection).asException();
        }
        if (start.getStart().getPort() != 0) {
            checkPort(start.getStart().getPort(), view.get(Table.NODES, task.getNodeId()));
        }
        return new Rendezvous.Destination<>(task.getNodeId(), start);
    }

    private static void checkPort(int port, @Nullable Node node) throws StatusException {
        if (Integer.toUnsignedLong(port) > HostPort.GREATEST_PORT) {
            throw Status.INVALID_ARGUMENT.withDescription("a port is at most " + HostPort.GREATEST_PORT).asException();
        }
        if (node != null && NodeSoftware.isStock(node)) {
            throw Status.FAILED_PRECONDITION
                    .withDescription(NodeSoftware.needsOsmia("forwarding a port", node))
                    .asException();
        }
    }

    private String objection(Task task, TaskCondition condition) {
        if (!condition.allowsExec()) {
            return " is " + task.getStatus().getState() + ", and has the condition '" + condition.word()
                    + "'; exec needs a started container or process on a node that is up; see 'osmia task why "
                    + task.getId() + "'";
        }
        return rendezvous.isConnected(task.getNodeId())
                ? ""
                : ": its node " + task.getNodeId()
                        + " cannot exec: it has no connection to the leader, or does not run Osmia";
    }

    @Override
    public ExecInput endOfInput() {
        return ExecInput.newBuilder().setEnd(true).build();
    }

    @Override
    public String callId(ExecOutput first) {
        return first.getCallId();
    }

    @Override
    public Optional<Status> failure(ExecOutput message) {
        return message.hasRefusal()
                ? Optional.of(Status.FAILED_PRECONDITION.withDescription(message.getRefusal()))
                : Optional.empty();
    }

    @Override
    public boolean isLast(ExecOutput message) {
        return message.hasExitCode();
    }

    @Override
    public Status lost(String nodeId) {
        return Status.ABORTED.withDescription("node " + nodeId + " disconnected while the program ran");
    }

    @Override
    public Status silent(String nodeId) {
        return Status.UNAVAILABLE.withDescription("node " + nodeId + " does not answer; try again");
    }

    @Deactivate
    public void stop() {
        rendezvous.close(Status.UNAVAILABLE
                .withDescription("this manager is no longer the leader; the program was stopped; try again"));
    }
}
