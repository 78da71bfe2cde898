package io.osmia.settings.convergence;

import io.osmia.model.TaskFacts;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.OneShots;
import io.osmia.wire.osmia.WaitingTask;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Describes why tasks of one service do not run. */
public final class WaitingTasks {

    private static final int SAMPLE = 3;
    private static final int SAMPLE_WITH_REASONS = 20;
    private static final Set<TaskState> ENDED_BY_ITSELF =
            Set.of(TaskState.FAILED, TaskState.REJECTED, TaskState.COMPLETE);

    private final Service service;
    private final Set<String> upToDate = new HashSet<>();

    /** By the name of a slot, its newest task that ended by itself. */
    private final Map<String, Task> previous = new HashMap<>();

    /** @param upToDate all tasks with the newest spec, including those that have ended */
    public WaitingTasks(Service service, List<Task> upToDate) {
        this.service = service;
        for (Task task : upToDate) {
            this.upToDate.add(task.getId());
            if (!TaskFacts.isWanted(task) && ENDED_BY_ITSELF.contains(task.getStatus().getState())) {
                previous.merge(TaskFacts.name(task, service), task, BinaryOperator.minBy(TaskFacts.BY_SLOT));
            }
        }
    }

    /** Whether the task has the newest spec, and an error of its own or a predecessor that ended by itself. */
    public static boolean hasReason(WaitingTask task) {
        return !task.getOutdated() && (!task.getErr().isEmpty() || task.getPreviousState() != TaskState.NEW);
    }

    public WaitingTask describe(Task task) {
        String name = TaskFacts.name(task, service);
        WaitingTask.Builder waiting = WaitingTask.newBuilder()
                .setTaskId(task.getId())
                .setName(name)
                .setNodeId(task.getNodeId())
                .setStateValue(task.getStatus().getStateValue())
                .setCondition(ConditionRules.reported(task).word())
                .setSince(task.getStatus().getTimestamp())
                .setMessage(task.getStatus().getMessage())
                .setErr(task.getStatus().getErr())
                .setOutdated(!isUpToDate(task));
        Task before = previous.get(name);
        if (before != null && TaskFacts.isWanted(task)) {
            waiting.setPreviousState(before.getStatus().getState()).setPreviousErr(before.getStatus().getErr());
        }
        return waiting.build();
    }

    /** Whether the task waits for its restart delay after a run that has succeeded. */
    boolean awaitsNextRun(Task task) {
        return task.getDesiredState() == TaskState.READY && isUpToDate(task) && OneShots.hasSucceeded(lastEnded(task));
    }

    /** The newest task of the slot that has ended by itself; else this one. */
    Task lastEnded(Task task) {
        return previous.getOrDefault(TaskFacts.name(task, service), task);
    }

    boolean isUpToDate(Task task) {
        return upToDate.contains(task.getId());
    }

    /** The tasks for {@code ServiceConvergence.waiting}, whose size must not grow with the service. */
    List<WaitingTask> sample(List<Task> waiting) {
        List<WaitingTask> sample = new ArrayList<>();
        int withReasons = 0;
        for (Task task : waiting.stream().sorted(TaskFacts.BY_SLOT).toList()) {
            WaitingTask described = describe(task);
            if (sample.size() < SAMPLE || hasReason(described)) {
                sample.add(described);
            }
            if (hasReason(described) && ++withReasons == SAMPLE_WITH_REASONS) {
                break;
            }
        }
        return sample;
    }
}
