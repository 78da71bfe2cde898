package io.osmia.dispatcher.internal.execs;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.dispatcher.internal.CallerCheck;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.AttendExecsRequest;
import io.osmia.wire.osmia.ExecInput;
import io.osmia.wire.osmia.ExecOutput;
import io.osmia.wire.osmia.TaskExecsGrpc;
import io.osmia.wire.osmia.WaitingExec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code osmia.v1.TaskExecs}. The leader cannot call a node, so it announces each exec on a stream that the node
 * keeps open, and the node then opens a call for it.
 */
final class TaskExecsService extends TaskExecsGrpc.TaskExecsImplBase implements AutoCloseable {

    private static final Status OVER =
            Status.UNAVAILABLE.withDescription("this manager does not lead any more; the program has ended; try again");

    private final Supplier<View> state;
    private final Supplier<String> ids;
    private final Duration bound;
    private final Map<String, ServerCallStreamObserver<WaitingExec>> nodes = new ConcurrentHashMap<>();
    private final Map<String, ExecBridge> programs = new ConcurrentHashMap<>();

    /**
     * @param ids for calls
     * @param bound how long a node may take to answer
     */
    TaskExecsService(Supplier<View> state, Supplier<String> ids, Duration bound) {
        this.state = state;
        this.ids = ids;
        this.bound = bound;
    }

    @Override
    public void attend(AttendExecsRequest request, StreamObserver<WaitingExec> observer) {
        if (!CallerCheck.known(observer)) {
            return;
        }
        ServerCallStreamObserver<WaitingExec> node = (ServerCallStreamObserver<WaitingExec>) observer;
        String id = Caller.current().nodeId();
        node.setOnCancelHandler(() -> nodes.remove(id, node));
        nodes.put(id, node);
    }

    @Override
    public StreamObserver<ExecInput> exec(StreamObserver<ExecOutput> observer) {
        ServerCallStreamObserver<ExecOutput> client = (ServerCallStreamObserver<ExecOutput>) observer;
        client.disableAutoRequest();
        ExecObserver<ExecInput> side = new ExecObserver<>() {
            @Override
            @Nullable
            ExecBridge begin(ExecInput start) {
                return wanted(client, start);
            }

            @Override
            void pass(ExecBridge to, ExecInput message) {
                to.fromClient(message);
            }

            @Override
            void end(ExecBridge of) {
                of.inputEnds();
            }
        };
        client.setOnReadyHandler(() -> side.tell(ExecBridge::clientReady));
        client.setOnCancelHandler(() -> side.gone(Status.CANCELLED));
        client.request(1);
        return side;
    }

    private @Nullable ExecBridge wanted(ServerCallStreamObserver<ExecOutput> client, ExecInput start) {
        String taskId = start.getStart().getTaskId();
        @Nullable Task task = state.get().get(Table.TASKS, taskId);
        if (task == null) {
            client.onError(Status.NOT_FOUND.withDescription("task " + taskId + " not found").asException());
            return null;
        }
        @Nullable ServerCallStreamObserver<WaitingExec> node = nodes.get(task.getNodeId());
        String objection = objection(task, node != null);
        if (node == null || !objection.isEmpty()) {
            client.onError(Status.FAILED_PRECONDITION.withDescription("task " + taskId + objection).asException());
            return null;
        }
        String id = ids.get();
        ExecBridge program = new ExecBridge(client, start, task.getNodeId(), () -> programs.remove(id));
        programs.put(id, program);
        synchronized (node) { // the calls of several clients may write to this stream
            node.onNext(WaitingExec.newBuilder().setCallId(id).build());
        }
        CompletableFuture.delayedExecutor(bound.toMillis(), TimeUnit.MILLISECONDS).execute(program::late);
        return program;
    }

    private static String objection(Task task, boolean attends) {
        if (task.getStatus().getState() != TaskState.RUNNING) {
            return " is " + task.getStatus().getState() + "; programs can only be run beside a running one";
        }
        return attends
                ? ""
                : ": its node " + task.getNodeId()
                        + " takes no programs: it has no connection to the leader, or runs something else than Osmia";
    }

    @Override
    public StreamObserver<ExecOutput> answer(StreamObserver<ExecInput> observer) {
        ServerCallStreamObserver<ExecInput> node = (ServerCallStreamObserver<ExecInput>) observer;
        node.disableAutoRequest();
        String caller = Caller.current().nodeId();
        ExecObserver<ExecOutput> side = new ExecObserver<>() {
            @Override
            @Nullable
            ExecBridge begin(ExecOutput answer) {
                @Nullable ExecBridge program = programs.get(answer.getCallId());
                if (program != null && program.nodeId().equals(caller) && program.answered(node)) {
                    return program;
                }
                node.onError(Status.NOT_FOUND.withDescription("nobody waits for this program").asException());
                return null;
            }

            @Override
            void pass(ExecBridge to, ExecOutput message) {
                to.fromNode(message);
            }

            @Override
            void end(ExecBridge of) {
                of.end(lost(caller));
            }
        };
        node.setOnReadyHandler(() -> side.tell(ExecBridge::nodeReady));
        node.setOnCancelHandler(() -> side.gone(lost(caller)));
        node.request(1);
        return side;
    }

    private static Status lost(String nodeId) {
        return Status.ABORTED.withDescription("node " + nodeId + " went away while the program ran");
    }

    /** Ends all execs and the nodes' streams, when the leadership ends. The nodes then connect to the next leader. */
    @Override
    public void close() {
        List.copyOf(programs.values()).forEach(program -> program.end(OVER));
        List.copyOf(nodes.values()).forEach(node -> {
            if (!node.isCancelled()) {
                node.onError(OVER.asException());
            }
        });
    }
}
