package io.osmia.settings.convergence;

import com.google.protobuf.Timestamp;
import io.osmia.model.TaskFacts;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.OneShots;
import io.osmia.settings.Schedule;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.wire.Times;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.ServiceConvergence.State;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes how far a service is from its spec, as a pure function of the cluster's objects. Managers stream the result; a client
 * computes it itself when its manager does not have that call.
 */
public final class ConvergenceRules {

    private final Service service;
    private final List<Task> tasks;
    private final boolean global;
    private final boolean constrained;

    /** Ids of the ready and active nodes. */
    private final Set<String> available = new HashSet<>();

    /** Ids of the available nodes that are known to need a task of a global service or job. */
    private final Set<String> eligible = new HashSet<>();

    private ConvergenceRules(Service service, List<Task> tasks, List<Node> nodes, Predicate<Node> meetsConstraints) {
        this.service = service;
        this.tasks = tasks;
        this.global = needsNodes(service);
        this.constrained = service.getSpec().getTask().getPlacement().getConstraintsCount() > 0;
        for (Node node : nodes) {
            if (node.getStatus().getState() == NodeStatus.State.READY
                    && node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE) {
                available.add(node.getId());
                if (!constrained || meetsConstraints.test(node)) {
                    eligible.add(node.getId());
                }
            }
        }
    }

    /**
     * @param tasks all tasks of the service, including those that have ended
     * @param isUpToDate whether a task need not be replaced (rule 3.5); not called for jobs
     * @param nodes all nodes if the service {@link #needsNodes}; else any list
     * @param meetsConstraints whether a node is known to meet the service's constraints; a node with a task counts anyway
     */
    public static ServiceConvergence evaluate(
            Service service,
            List<Task> tasks,
            Predicate<Task> isUpToDate,
            List<Node> nodes,
            Predicate<Node> meetsConstraints) {
        ConvergenceRules rules = new ConvergenceRules(service, tasks, nodes, meetsConstraints);
        if (Schedule.isPeriodic(service.getSpec())) {
            // A periodic job counts as converged: a change starts no run, and the next one may be a month away.
            return rules.result(State.CONVERGED, List.of(), List.of(), new WaitingTasks(service, List.of()))
                    .setJob(true).build();
        }
        return isJob(service) ? rules.ofJob() : rules.ofService(isUpToDate);
    }

    /** Whether the number of tasks depends on the nodes. */
    public static boolean needsNodes(Service service) {
        return service.getSpec().hasGlobal() || service.getSpec().hasGlobalJob();
    }

    public static boolean isJob(Service service) {
        return service.getSpec().hasReplicatedJob() || service.getSpec().hasGlobalJob();
    }

    private ServiceConvergence ofService(Predicate<Task> isUpToDate) {
        WaitingTasks reasons = new WaitingTasks(service, select(tasks, isUpToDate));
        // The tasks of a global service on an unavailable node are not updated, so nobody waits for them.
        List<Task> wanted =
                select(tasks, task -> TaskFacts.isWanted(task) && (!global || available.contains(task.getNodeId()))
                        && !reasons.awaitsNextRun(task));
        List<Task> waiting = select(wanted, task -> !ConditionRules.reported(task).isUp() || !reasons.isUpToDate(task));
        long desired = global ? desiredNodes(wanted) : service.getSpec().getReplicated().getReplicas();
        Set<String> succeeded = slots(select(tasks, task -> OneShots.hasSucceeded(task) && reasons.isUpToDate(task)
                && task.getDesiredState() != TaskState.REMOVE));
        wanted.forEach(task -> succeeded.remove(slot(task)));
        long done = (long) wanted.size() - waiting.size() + succeeded.size();
        UpdateStatus.UpdateState update = service.getUpdateStatus().getState();
        boolean updating = update == UpdateStatus.UpdateState.UPDATING
                || update == UpdateStatus.UpdateState.ROLLBACK_STARTED;

        State state = updating ? State.UPDATING : State.WAITING;
        if (update == UpdateStatus.UpdateState.PAUSED || update == UpdateStatus.UpdateState.ROLLBACK_PAUSED) {
            state = State.PAUSED;
        } else if (StagingLabels.awaitsPromotion(service)
                && ServiceSettings.PROMOTE_AFTER.find(service.getSpec()).isEmpty()) {
            state = State.AWAITING_PROMOTION;
        } else if (!updating && waiting.isEmpty() && done == desired) {
            state = State.CONVERGED;
        } else if (done != desired && !tasks.isEmpty() && tasks.stream().noneMatch(TaskFacts::isWanted)) {
            return result(State.ENDED, tasks, tasks, reasons).setDesired(desired).build();
        }
        return result(state, wanted, waiting, reasons).setDone(done).setDesired(desired).build();
    }

    /** The progress of the job's current run (rule 3.3). */
    private ServiceConvergence ofJob() {
        long iteration = service.getJobStatus().getJobIteration().getIndex();
        List<Task> run = select(tasks, task -> task.getJobIteration().getIndex() == iteration);
        Set<String> completed = slots(select(run, task -> task.getStatus().getState() == TaskState.COMPLETE));
        long desired = global ? desiredNodes(run) : service.getSpec().getReplicatedJob().getTotalCompletions();
        List<Task> waiting = select(run, TaskFacts::isAlive);

        State state = State.WAITING;
        if (Long.compareUnsigned(completed.size(), desired) >= 0) {
            state = State.CONVERGED;
        } else if (waiting.isEmpty() && Long.compareUnsigned(slots(run).size(), desired) >= 0) {
            state = State.ENDED;
            // The newest task of each slot that has not completed.
            Set<String> seen = new HashSet<>(completed);
            waiting = select(run.stream().sorted(TaskFacts.BY_SLOT).toList(), task -> seen.add(slot(task)));
        }
        return result(state, run, waiting, new WaitingTasks(service, run))
                .setJob(true)
                .setDone(completed.size())
                .setDesired(desired)
                .setEarlierRunActive(tasks.stream().anyMatch(task -> task.getJobIteration().getIndex() != iteration
                        && task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE))
                .build();
    }

    /** The number of nodes that need a task. With constraints it is at least 1, so a service that fits no node does not converge. */
    private long desiredNodes(List<Task> present) {
        Set<String> nodes = slots(present);
        nodes.addAll(eligible);
        return Math.max(nodes.size(), constrained ? 1 : 0);
    }

    private ServiceConvergence.Builder result(State state, List<Task> counted, List<Task> waiting,
            WaitingTasks reasons) {
        ServiceConvergence.Builder result = ServiceConvergence.newBuilder()
                .setServiceId(service.getId())
                .setServiceName(service.getSpec().getAnnotations().getName())
                .setState(state)
                .setSince(since(state, counted, waiting).orElse(service.getMeta().getUpdatedAt()))
                .setWaitingTotal(waiting.size())
                .addAllWaiting(reasons.sample(waiting))
                .setFailedTaskId(failedTask(waiting, reasons).map(Task::getId).orElse(""))
                // The digest is a sum, because managers and clients list tasks in different orders.
                .setTasksDigest(counted.stream().mapToLong(task -> hash(task.getId())).sum());
        return service.hasUpdateStatus() ? result.setUpdateStatus(service.getUpdateStatus()) : result;
    }

    private Optional<Task> failedTask(List<Task> waiting, WaitingTasks reasons) {
        Predicate<Task> hasFailed = task -> task.getStatus().getState() == TaskState.FAILED;
        return Stream.concat(
                tasks.stream()
                        .filter(hasFailed.and(task -> UpdateCodes.blames(service.getUpdateStatus(), task.getId()))),
                waiting.stream().map(reasons::lastEnded).filter(hasFailed)).findFirst();
    }

    private Optional<Timestamp> since(State state, List<Task> counted, List<Task> waiting) {
        Comparator<Timestamp> byTime = Comparator.comparing(time -> Times.of(time));
        return switch (state) {
            case UPDATING, AWAITING_PROMOTION -> Optional.of(service.getUpdateStatus().getStartedAt());
            case WAITING -> waiting.stream().map(task -> task.getMeta().getCreatedAt()).min(byTime);
            case CONVERGED, ENDED -> counted.stream().map(Task::getStatus)
                    .map(status -> status.hasAppliedAt() ? status.getAppliedAt() : status.getTimestamp()).max(byTime);
            case PAUSED, UNRECOGNIZED -> Optional.empty();
        };
    }

    /** The FNV-1a hash of a task id. */
    private static long hash(String id) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < id.length(); i++) {
            hash = (hash ^ id.charAt(i)) * 0x100000001b3L;
        }
        return hash;
    }

    private Set<String> slots(List<Task> some) {
        return some.stream().map(this::slot).collect(Collectors.toCollection(HashSet::new));
    }

    /** In the global modes, the node takes the place of the slot. */
    private String slot(Task task) {
        return global ? task.getNodeId() : Long.toUnsignedString(task.getSlot());
    }

    private static List<Task> select(List<Task> tasks, Predicate<Task> test) {
        return tasks.stream().filter(test).toList();
    }
}
