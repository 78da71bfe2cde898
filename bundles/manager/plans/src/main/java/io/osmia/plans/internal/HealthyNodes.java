package io.osmia.plans.internal;

import io.osmia.model.Rejections;
import io.osmia.model.Succession;
import io.osmia.settings.ProbeLabels;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the agents in a plan: tasks start, complete and stop without failure. All nodes report at the same instants, so
 * tasks that begin together form a wave. Starts are reported after all other steps, which gives the fewest running tasks. A node
 * that is down reports nothing.
 */
final class HealthyNodes implements Reconciler {

    private static final Duration REPORT_TIME = Duration.ofSeconds(1);

    private final Scope scope;
    private final Set<String> due = new LinkedHashSet<>();
    private @Nullable Instant deadline;

    HealthyNodes(Scope scope) {
        this.scope = scope;
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.TASKS);
    }

    @Override
    public void start(View view, Instant now) {
        scope.tasks(view).forEach(task -> touched(task, now));
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Task task) {
                touched(task, now);
            }
        }
    }

    private void touched(Task task, Instant now) {
        if (next(task).isPresent()) {
            due.add(task.getId());
            deadline = deadline == null ? now.plus(REPORT_TIME) : deadline;
        }
    }

    /** The state that the task's node reports next. */
    private static Optional<TaskState> next(Task task) {
        if (!Rejections.isOnNode(task)) {
            return Optional.empty();
        }
        if (Rejections.mayStillRun(task)) {
            return Optional.of(TaskState.REJECTED);
        }
        boolean runs = task.getStatus().getState() == TaskState.RUNNING;
        return switch (task.getDesiredState()) {
            case READY -> Optional.of(TaskState.READY).filter(_ -> !Succession.awaitedId(task).isEmpty()
                    && task.getStatus().getStateValue() < TaskState.READY_VALUE);
            case RUNNING -> runs ? Optional.empty() : Optional.of(TaskState.RUNNING);
            case COMPLETE -> Optional.of(runs ? TaskState.COMPLETE : TaskState.RUNNING);
            case SHUTDOWN, REMOVE -> Optional.of(TaskState.SHUTDOWN);
            default -> Optional.empty();
        };
    }

    /** Whether the node exists and is not down. */
    static boolean isUp(View view, String nodeId) {
        return view.get(Table.NODES, nodeId) instanceof Node node
                && node.getStatus().getState() != NodeStatus.State.DOWN;
    }

    @Override
    public Result decide(View view, Instant now) {
        if (deadline == null || now.isBefore(deadline)) {
            return Result.REST;
        }
        List<String> others = due.stream().filter(id -> !starts(view, id)).toList();
        List<String> reported = others.isEmpty() ? List.copyOf(due) : others;
        reported.forEach(due::remove);
        deadline = due.isEmpty() ? null : now.plus(REPORT_TIME);
        return Result.of(reported.stream().map(Report::new).toList());
    }

    private static boolean starts(View view, String taskId) {
        return view.get(Table.TASKS, taskId) instanceof Task task && next(task).equals(Optional.of(TaskState.RUNNING));
    }

    @Override
    public @Nullable Instant deadline() {
        return deadline;
    }

    private record Report(String taskId) implements Edit {

        @Override
        public void apply(Tx tx) {
            if (tx.get(Table.TASKS, taskId) instanceof Task task && isUp(tx, task.getNodeId())) {
                next(task).ifPresent(state -> tx.update(Table.TASKS, task.toBuilder()
                        .setStatus(new ProbeResults(ProbeLabels.readiness(task.getSpec()).isPresent(), List.of())
                                .in(task.getStatus())
                                .toBuilder().setState(state).setTimestamp(tx.now())
                                .setAppliedAt(tx.now()))
                        .build()));
            }
        }

        @Override
        public String describe() {
            return "planned status of task " + taskId;
        }
    }
}
