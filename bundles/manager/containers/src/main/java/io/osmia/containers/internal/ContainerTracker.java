package io.osmia.containers.internal;

import io.grpc.stub.StreamObserver;
import io.osmia.containers.internal.tasks.ContainerSync;
import io.osmia.control.Refusal;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.ContainerTasks;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reactor;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.StoreLoop;
import io.osmia.transport.NodeCallRegistry;
import io.osmia.wire.osmia.ContainerOrders;
import io.osmia.wire.osmia.ContainerReport;
import io.osmia.wire.osmia.EngineContainer;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes the reports of the nodes to the store, sends the nodes their tasks, and wakes the calls that wait for a task. */
final class ContainerTracker implements Reactor, AutoCloseable {

    /** The node has just answered a request, so only a busy engine takes seconds. A stale list would fail the next command. */
    private static final Duration REFRESH_LIMIT = Duration.ofSeconds(10);

    private final StoreAccess access;
    private final StoreLoop loop;
    private final NodeCallRegistry<ReportingNode> nodes = new NodeCallRegistry<>();
    private final Map<String, TaskWait> waits = new ConcurrentHashMap<>();

    /** The nodes with new reports or changed tasks. Only used by the loop's thread. */
    private final Set<String> changed = new HashSet<>();

    ContainerTracker(StoreAccess access) {
        this.access = access;
        loop = new StoreLoop("container-tracker", access.store(), access.clock(), this).start();
    }

    /** Accepts the call of a node, in place of its former one. */
    StreamObserver<ContainerReport> register(StreamObserver<ContainerOrders> orders) {
        ReportingNode node = nodes.add(new ReportingNode(orders, nodeId -> loop.post(() -> changed.add(nodeId))));
        node.send(ContainerOrders.getDefaultInstance());
        return node;
    }

    /** The containers of a node by their ids; empty while the node is DOWN or does not report. */
    Optional<Map<String, EngineContainer>> containers(@Nullable Node node) {
        return reporting(node).map(ReportingNode::containers);
    }

    private Optional<ReportingNode> reporting(@Nullable Node node) {
        return node == null || node.getStatus().getState() == NodeStatus.State.DOWN
                ? Optional.empty()
                : nodes.of(node.getId()).filter(ReportingNode::isComplete);
    }

    /** Waits until the present state of the container is known, unless its node is away or slow. */
    void refresh(String nodeId, String containerId) {
        reporting(access.store().view().get(Table.NODES, nodeId)).ifPresent(node -> node.refresh(containerId)
                .completeOnTimeout(false, REFRESH_LIMIT.toMillis(), TimeUnit.MILLISECONDS).join());
    }

    /** Runs an action that waits for changes of a task. */
    <T> T following(String taskId, Function<TaskWait, T> action) {
        TaskWait wait = new TaskWait(nodes::isClosed);
        if (waits.putIfAbsent(taskId, wait) != null) {
            throw Refusal.exists("the container is being created or renamed; try again").exception();
        }
        try {
            return action.apply(wait);
        } finally {
            waits.remove(taskId);
        }
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.TASKS);
    }

    @Override
    public void start(View view, Instant now) {
        nodes.all().forEach(node -> changed.add(node.nodeId()));
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Task task && ContainerTasks.is(task)) {
                changed.add(task.getNodeId());
                Optional.ofNullable(waits.get(task.getId())).ifPresent(TaskWait::wake);
                if (change.kind() == Change.Kind.REMOVE && task.getStatus().getState() == TaskState.ORPHANED) {
                    nodes.all().forEach(node -> changed.add(node.nodeId())); // the machine of the removed node may have joined again
                }
                if (change.former() instanceof Task former
                        && (change.kind() == Change.Kind.REMOVE
                                || !former.getAnnotations().equals(task.getAnnotations()))) {
                    releasedName(commit.after());
                }
            }
        }
    }

    /** A restored container may be waiting for the name. Its task is indexed by a name that begins with a dot. */
    private void releasedName(View view) {
        view.find(Table.TASKS, By.namePrefix(".")).forEach(task -> changed.add(task.getNodeId()));
    }

    @Override
    public void tick(Instant now) {
        View view = access.store().view();
        List<Edit> edits = new ArrayList<>();
        List<Runnable> afterwards = new ArrayList<>();
        for (String nodeId : changed) {
            if (nodes.of(nodeId).orElse(null) instanceof ReportingNode node && node.isComplete()) {
                ReportingNode.Reported reported = node.reported();
                reported.outcomes().forEach(outcome -> Optional.ofNullable(waits.get(outcome.getTaskId()))
                        .ifPresent(wait -> wait.answered(outcome)));
                edits.addAll(ContainerSync.edits(view, nodeId, reported.containers(), reported.outcomes()));
                afterwards.add(() -> node.stored(reported, ContainerSync.orders(access.store().view(), nodeId)));
            }
        }
        changed.clear();
        if (!edits.isEmpty()) {
            Reconciliation.write(access.store(), access.term(), edits);
        }
        afterwards.forEach(Runnable::run);
    }

    @Override
    public @Nullable Instant deadline() {
        return null;
    }

    /** The nodes then call the next leader. */
    @Override
    public void close() {
        nodes.close(NodeCallRegistry.NOT_LEADING);
        loop.close();
        waits.values().forEach(TaskWait::wake);
    }
}
