package io.osmia.simulation;

import static io.osmia.simulation.Rules.require;
import io.osmia.model.Rejections;
import io.osmia.model.Succession;
import io.osmia.model.TaskRole;
import io.osmia.orchestrator.JobIteration;
import io.osmia.orchestrator.SpecHistory;
import io.osmia.scheduler.PlacementRules.Match;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks the state that a cluster has to reach once faults have ended. */
final class Outcome {

    /**
     * Time limit for convergence: a service whose tasks ignore the stop signal takes a minute for each slot of an
     * update.
     */
    private static final Duration PATIENCE = Duration.ofMinutes(20);

    private static final Duration STEP = Duration.ofSeconds(15);

    /** Longer than every timer of the control loops. */
    private static final Duration QUIET = Duration.ofSeconds(75);

    private static final Duration LASTING = Duration.ofMinutes(1);
    /** Longer than the time between two failures of a task that always crashes. */
    private static final Duration RECENT = Duration.ofSeconds(35);

    private Outcome() {}

    /** Requires that each pending task has a reason, and that no node suits it. */
    static void requireReasons(SimulatedCluster cluster) {
        Set<String> waiting = cluster.view().find(Table.TASKS, By.observed(TaskState.PENDING)).stream()
                .map(Task::getId)
                .collect(Collectors.toSet());
        // The scheduler may not have seen the newest pending tasks yet.
        cluster.run(Duration.ofSeconds(1));
        List<Node> nodes = cluster.view().find(Table.NODES, By.ALL).stream()
                .filter(node -> node.getStatus().getState() == NodeStatus.State.READY)
                .filter(node -> node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE)
                .toList();
        for (Task task : cluster.view().find(Table.TASKS, By.ALL)) {
            if (Rules.wanted(task)
                    && task.getStatus().getState() == TaskState.PENDING
                    && waiting.contains(task.getId())) {
                require(!task.getStatus().getErr().isEmpty(), "what waits has a reason", Rules.slot(task));
                // Tasks with volumes are checked at the end, when all tasks have to run.
                require(task.getSpec().getContainer().getMountsCount() > 0 || nodes.stream()
                        .filter(node -> task.getNodeId().isEmpty() || node.getId().equals(task.getNodeId()))
                        .noneMatch(node -> suits(cluster, node, task)),
                        "nothing waits for a node that is there", Rules.slot(task));
            }
        }
    }

    /** Whether the node could take the task, apart from its volumes. */
    static boolean suits(SimulatedCluster cluster, Node node, Task task) {
        List<Task> there =
                cluster.view().find(Table.TASKS, By.node(node.getId())).stream().filter(Rejections::isOnNode)
                        .filter(other -> !other.getId().equals(Succession.awaitedId(task))).toList();
        return suits(cluster, node, task, there);
    }

    static boolean suits(SimulatedCluster cluster, Node node, Task task, List<Task> there) {
        return cluster.placement().check(task.getSpec().getPlacement(), node) == Match.YES
                && MachineRules.fits(task, there, node.getDescription().getResources())
                && MachineRules.hasFreePorts(task, there)
                && MachineRules.isBelowLimit(task, there);
    }

    /** Waits until the service has converged, or has shown for a minute why it does not. No user helps. */
    static void awaitOrReason(SimulatedCluster cluster, String name) {
        Instant end = cluster.now().plus(PATIENCE);
        Instant unexplained = cluster.now();
        while (cluster.now().isBefore(unexplained.plus(LASTING))) {
            cluster.run(STEP);
            Service service = Objects.requireNonNull(cluster.view().get(Table.SERVICES, name));
            List<Task> tasks = cluster.view().find(Table.TASKS, By.service(name));
            List<Task> wanted = tasks.stream().filter(Rules::wanted).toList();
            if (hasConverged(cluster, service, wanted)) {
                return;
            }
            if (!hasReason(cluster.view(), service, tasks, cluster.clock().now())) {
                unexplained = cluster.now();
                require(unexplained.isBefore(end), "a service converges or says why not",
                        service.getUpdateStatus().getState() + " " + wanted.stream().map(Outcome::state).toList());
            }
        }
    }

    private static boolean hasConverged(SimulatedCluster cluster, Service service, List<Task> wanted) {
        TaskSpec spec = service.getSpec().getTask();
        long asked = service.getSpec().hasReplicated()
                ? service.getSpec().getReplicated().getReplicas()
                : cluster.view().find(Table.NODES, By.ALL).stream()
                        .filter(node -> cluster.placement().check(spec.getPlacement(), node) == Match.YES).count();
        UpdateState state = service.getUpdateStatus().getState();
        return state != UpdateState.UPDATING && state != UpdateState.ROLLBACK_STARTED && wanted.size() == asked
                && wanted.stream().allMatch(task -> task.getStatus().getState() == TaskState.RUNNING
                        && task.getSpec().getContainer().equals(spec.getContainer()));
    }

    /** The status of the update is a reason, and so is the error of a task that waits, has just failed, or is the last of its slot. */
    private static boolean hasReason(View view, Service service, List<Task> tasks, Instant now) {
        UpdateStatus status = service.getUpdateStatus();
        return status.getState() == UpdateState.PAUSED || status.getState() == UpdateState.ROLLBACK_PAUSED
                || status.getMessage().startsWith("waiting")
                || tasks.stream().filter(task -> !task.getStatus().getErr().isEmpty())
                        .filter(task -> StagingRules.role(view, task) != TaskRole.DISCARDED)
                        .anyMatch(task -> Rules
                                .wanted(task)
                                || Times.of(task.getStatus().getTimestamp()).plus(RECENT).isAfter(now)
                                || tasks.stream().noneMatch(
                                        other -> Rules.sameSlot(other, task)
                                                && StagingRules.role(view, other) == StagingRules.role(view, task)
                                                && other.getId().compareTo(task.getId()) > 0
                                                && !hasEndedBefore(other, task)));
    }

    private static boolean hasEndedBefore(Task one, Task other) {
        return Rules.ended(one)
                && Times.of(one.getStatus().getTimestamp()).isBefore(Times.of(other.getStatus().getTimestamp()));
    }

    /** Waits until no loop writes any more, in a cluster that may be too small for its services. */
    static void awaitRest(SimulatedCluster cluster) {
        Instant end = cluster.now().plus(PATIENCE);
        long version;
        do {
            require(cluster.now().isBefore(end), "the cluster comes to rest", "it still writes after " + PATIENCE);
            version = cluster.view().version();
            cluster.run(QUIET);
        } while (cluster.view().version() != version);
    }

    /** Waits until each service has its desired tasks, no other workloads run, and no loop writes any more. */
    static void await(SimulatedCluster cluster) {
        Instant end = cluster.now().plus(PATIENCE);
        while (true) {
            cluster.run(STEP);
            try {
                requireConverged(cluster);
                break;
            } catch (BrokenRule notYet) {
                if (cluster.now().isAfter(end)) {
                    throw notYet;
                }
            }
        }
        // An update completes only after it has monitored its last tasks.
        cluster.run(QUIET);
        requireConverged(cluster);
        long version = cluster.view().version();
        cluster.run(QUIET);
        require(cluster.view().version() == version, "a cluster at rest writes nothing",
                cluster.view().version() - version + " commits");
    }

    private static void requireConverged(SimulatedCluster cluster) {
        View view = cluster.view();
        long nodes = cluster.machines().stream().filter(Machine::running).count();
        nodes(cluster);
        Set<String> wanted = new TreeSet<>();
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            List<Task> tasks = view.find(Table.TASKS, By.service(service.getId()));
            require(SpecHistory.of(view, service).stream().allMatch(kept -> kept.hasTime() && kept.hasSpec()),
                    "each change of a spec is in the history", service.getId());
            if (JobIteration.isJob(service.getSpec())) {
                job(service, tasks, nodes);
                continue;
            }
            List<Task> live = tasks.stream().filter(Rules::wanted).toList();
            long slots = live.stream().map(Rules::slot).distinct().count();
            long asked = service.getSpec().hasGlobal()
                    ? nodes
                    : service.getSpec().getReplicated().getReplicas();
            require(slots == asked && live.size() == asked, "each service has its tasks", service.getId() + " has "
                    + slots + " of " + asked);
            for (Task task : live) {
                require(task.getStatus().getState() == TaskState.RUNNING, "each task runs", state(task));
                require(task.getSpec().getContainer().equals(service.getSpec().getTask().getContainer()),
                        "each task is of the service's spec", state(task));
                wanted.add(task.getId());
            }
            history(tasks);
        }
        Set<String> real = cluster.machines().stream()
                .flatMap(machine -> machine.workloads().stream())
                .map(Task::getId)
                .collect(Collectors.toCollection(TreeSet::new));
        require(real.equals(wanted), "on the machines runs what is asked for", "wanted " + wanted + ", runs " + real);
    }

    /** Requires that each slot, or each node of a global job, has completed once, and that no task is left to run. */
    private static void job(Service job, List<Task> tasks, long nodes) {
        List<Task> current =
                tasks.stream().filter(task -> JobRules.isCurrent(job, task)).toList();
        long completed = current.stream()
                .filter(JobRules::isComplete)
                .map(task -> JobRules.place(job, task))
                .distinct()
                .count();
        long asked = job.getSpec().hasGlobalJob()
                ? nodes
                : job.getSpec().getReplicatedJob().getTotalCompletions();
        // A node that is lost for good may have completed before.
        require(completed == asked || (job.getSpec().hasGlobalJob() && completed > asked),
                "a job comes to its end", job.getId() + " has completed " + completed + " of " + asked);
        for (Task task : tasks) {
            require(!Rules.wanted(task) || JobRules.isComplete(task), "nothing of a job runs on", state(task));
        }
        // History is only trimmed when a slot gets a new task, so slots without a current task are not checked.
        Set<String> used = current.stream().map(task -> JobRules.place(job, task)).collect(Collectors.toSet());
        // Tasks that count as completions of the job are not part of the history.
        history(tasks.stream()
                .filter(task -> used.contains(JobRules.place(job, task)))
                .filter(task -> !current.contains(task) || !JobRules.isComplete(task))
                .toList());
    }

    /** Checks rule 6.2.2 for nodes that have not connected to a new leader. */
    private static void nodes(SimulatedCluster cluster) {
        for (Machine machine : cluster.machines()) {
            Node node = cluster.view().get(Table.NODES, machine.id());
            NodeStatus.State state = machine.running() ? NodeStatus.State.READY : NodeStatus.State.DOWN;
            require(node != null && node.getStatus().getState() == state, "a node is READY or DOWN as its machine is",
                    machine.id() + " is not " + state);
            for (String task : machine.running() ? machine.tasks() : Set.<String>of()) {
                require(cluster.view().get(Table.TASKS, task) != null, "a node forgets the tasks that are gone",
                        machine.id() + " has " + task);
            }
        }
    }

    private static void history(List<Task> tasks) {
        Map<String, Long> ended = tasks.stream()
                .filter(task -> !Rules.wanted(task) && Rules.ended(task))
                .collect(Collectors.groupingBy(Rules::slot, Collectors.counting()));
        ended.forEach(
                (slot, count) -> require(count <= Rules.HISTORY, "the history of a slot has its limit", slot + " has "
                        + count));
    }

    private static String state(Task task) {
        return Rules.slot(task) + " " + Rules.id(task) + " is " + task.getStatus().getState() + " ("
                + task.getStatus().getErr() + ")";
    }
}
