package io.osmia.simulation;

import io.osmia.model.AddressWait;
import io.osmia.model.ContainerTasks;
import io.osmia.model.Succession;
import io.osmia.model.TaskRole;
import io.osmia.orchestrator.JobIteration;
import io.osmia.orchestrator.internal.slot.StartRules;
import io.osmia.scheduler.PlacementRules.Match;
import io.osmia.settings.ProbeLabels;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Invariants that hold after every commit. */
final class Rules {

    /** How many ended tasks a slot keeps. */
    static final int HISTORY = 3;

    private static final int CAPACITY = 1 << 20;

    private final SimulatedCluster cluster;
    private final Subscription commits;

    /** By service, the slots that its update has emptied and not refilled, each represented by the replaced task. */
    private final Map<String, List<Task>> emptied = new HashMap<>();

    /** All versions of each node so far. */
    private final Map<String, List<Node>> forms = new HashMap<>();

    /** Replacement tasks that are being prepared while their predecessors stop. */
    private final Map<String, Successor> successors = new HashMap<>();

    private final Map<String, UpdateLimits> limits = new HashMap<>();
    private final StagingRules staging = new StagingRules();

    final DataRules data = new DataRules();
    final PriorityRules priorities = new PriorityRules();
    private final DeploymentRules deployments = new DeploymentRules();
    private long seen;

    private record Successor(List<Task> former, Instant since) {}

    Rules(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.commits = cluster.store().subscribe("rules", CAPACITY);
    }

    /** Checks the commits since the last call. */
    void look() {
        if (cluster.view().version() == seen) {
            return;
        }
        seen = cluster.view().version();
        for (Subscription.Delivery next = poll(); next != null; next = poll()) {
            if (next instanceof Subscription.Committed(var commit)) {
                look(commit);
                ScheduleRules.look(commit);
                ScalingRules.look(commit);
                AvailabilityRules.look(commit, this::limits);
                StopRules.look(commit);
                ApiRules.look(cluster, commit);
                QuotaRules.look(commit.after());
                staging.look(commit);
                priorities.look(cluster, commit);
                data.look(cluster, commit);
                TrafficRules.look(commit, data);
                deployments.look(commit);
                limits.replaceAll(
                        (id, known) -> known.narrowed(commit.after(), id, emptied.getOrDefault(id, List.of()).size()));
            }
        }
    }

    private Subscription.@Nullable Delivery poll() {
        try {
            return commits.poll(Duration.ZERO);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Checks only the objects that the commit has changed. */
    private void look(Commit commit) {
        Map<String, List<Change<Task>>> services = new TreeMap<>();
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Node node) {
                forms.computeIfAbsent(node.getId(), any -> new ArrayList<>()).add(node);
                if (change.former() instanceof Node former && isDown(former) && !isDown(node)) {
                    returned(node, commit.after());
                }
            }
            if (change.object() instanceof Service service && change.kind() == Change.Kind.REMOVE) {
                emptied.remove(service.getId()); // a new service may get the same id here
                limits.remove(service.getId());
            } else if (change.object() instanceof Service service) {
                limits.merge(service.getId(), UpdateLimits.of(service.getSpec()), UpdateLimits::or);
                cluster.history().add("  %s has %d of %s: %s %s", service.getId(),
                        service.getSpec().getReplicated().getReplicas(),
                        Release.name(service.getSpec().getTask().getContainer().getImage()),
                        service.getUpdateStatus().getState(),
                        service.getUpdateStatus().getMessage());
            }
            if (change.object() instanceof Task task) {
                Task former = change.former() instanceof Task before ? before : null;
                services.computeIfAbsent(task.getServiceId(), any -> new ArrayList<>())
                        .add(new Change<>(Table.TASKS, change.kind(), task, former));
                if (ContainerTasks.is(task) && change.kind() != Change.Kind.REMOVE) {
                    ContainerInvariants.look(task, former, commit.after());
                }
                if (former != null) {
                    grows(former, task);
                    suits(former, task, commit.after());
                    tell(former, task);
                }
            }
        }
        services.forEach((id, changes) -> look(id, changes, commit.after()));
    }

    private void look(String id, List<Change<Task>> changes, View view) {
        Service service = view.get(Table.SERVICES, id);
        if (service == null) {
            return;
        }
        List<Task> tasks = view.find(Table.TASKS, By.service(id));

        if (!limits(service).startsFirst()) {
            changes.forEach(change -> succeeds(change, changes, tasks, view));
        }
        if (JobIteration.isJob(service.getSpec())) {
            JobRules.look(service, changes, tasks, view);
        } else {
            slots(service, changes, tasks, view);
        }
        for (Change<Task> change : changes) {
            Task former = change.former();
            if (former == null || !former.getNetworksList().equals(change.object().getNetworksList())) {
                addresses(change.object(), view);
            }
        }
        parallelism(service, changes, tasks, view);
    }

    private void tell(Task former, Task task) {
        if (former.getStatus().getState() != task.getStatus().getState()
                || former.getDesiredState() != task.getDesiredState()
                || passesProbe(former) != passesProbe(task)) {
            cluster.history().add("  %s", new Told(task));
        }
    }

    /** A line of the history. */
    private record Told(Task task) {

        @Override
        public String toString() {
            String why = task.getStatus().getErr();
            return "%s %s (%s) on %s is %s, to be %s%s".formatted(
                    slot(task), id(task), Release.name(task.getSpec().getContainer().getImage()),
                    task.getNodeId().isEmpty() ? "no node" : task.getNodeId(),
                    task.getStatus().getState(), task.getDesiredState(), why.isEmpty() ? "" : ": " + why);
        }
    }

    static String id(Task task) {
        return task.getId().replaceFirst("^0+", "");
    }

    /** The slot's name as users see it: {@code web.1}, or {@code agent.node-1} of a global service. */
    static String slot(Task task) {
        return task.getServiceId() + "." + (task.getSlot() == 0 ? task.getNodeId() : task.getSlot());
    }

    /** Whether the task's slot has this name, which may end in {@code @IMAGE}. Slot 0 of a replicated job is also found by its number. */
    static boolean isCalled(Task task, String name) {
        return slot(task).equals(name) || name.equals(slot(task) + "@" + task.getSpec().getContainer().getImage())
                || (task.hasJobIteration() && name.equals(task.getServiceId() + ".0"));
    }

    /** Rules 2.2 and 2.8. */
    private static void grows(Task former, Task task) {
        require(
                task.getDesiredState().getNumber() >= former.getDesiredState().getNumber()
                        && task.getStatus().getStateValue() >= former.getStatus().getStateValue(),
                "a state never goes back",
                task);
        require(ContainerTasks.is(task)
                || (task.getSpec().equals(former.getSpec()) && task.getSlot() == former.getSlot()),
                "a task stays what it is", task);
    }

    /**
     * A running task may be rejected only if its node has changed and no longer suits it. New requirements of the
     * service are applied by the update instead.
     */
    private void suits(Task former, Task task, View view) {
        Service service = view.get(Table.SERVICES, task.getServiceId());
        if (former.getStatus().getState() != TaskState.RUNNING
                || task.getStatus().getState() != TaskState.REJECTED
                || service == null) {
            return;
        }
        Placement own = task.getSpec().getPlacement();
        Placement newest = service.getSpec().getTask().getPlacement();
        require(
                changed(own, task.getNodeId()) || changed(newest, task.getNodeId()) || shrank(task.getNodeId()),
                "a task that suits its node is not rejected", slot(task));
    }

    /** Whether an earlier version of the node met the placement, and the current version does not. */
    private boolean changed(Placement placement, String node) {
        List<Match> matches = forms.getOrDefault(node, List.of()).stream()
                .map(form -> cluster.placement().check(placement, form))
                .toList();
        return matches.contains(Match.YES) && matches.getLast() == Match.NO;
    }

    /** Whether an earlier version of the node had more resources. */
    private boolean shrank(String node) {
        List<Resources> had = forms.getOrDefault(node, List.of()).stream()
                .map(form -> form.getDescription().getResources())
                .toList();
        return had.stream().anyMatch(former -> former.getMemoryBytes() > had.getLast().getMemoryBytes()
                || former.getNanoCpus() > had.getLast().getNanoCpus()
                || !had.getLast().getGenericList().containsAll(former.getGenericList()));
    }

    static void require(boolean so, String rule, Object what) {
        if (!so) {
            throw new BrokenRule(rule + ": " + what);
        }
    }

    static boolean wanted(Task task) {
        return task.getDesiredState().getNumber() <= TaskState.COMPLETE_VALUE;
    }

    static boolean ended(Task task) {
        return task.getStatus().getStateValue() > TaskState.RUNNING_VALUE;
    }

    static boolean sameSlot(Task one, Task other) {
        return one.getSlot() == other.getSlot()
                && (one.getSlot() != 0 || one.getNodeId().equals(other.getNodeId()))
                && one.getServiceId().equals(other.getServiceId());
    }

    /** Rule 3.4.4: a task is told to start when those that it replaces have stopped on their machines. */
    private void succeeds(Change<Task> change, List<Change<Task>> changes, List<Task> tasks, View view) {
        Task task = change.object();
        if (change.kind() == Change.Kind.CREATE) {
            Stream<Task> retired = changes.stream()
                    .filter(other -> other.former() != null && wanted(other.former()) && !wanted(other.object()))
                    .map(Change::object);
            Stream<Task> lost = tasks.stream().filter(other -> !wanted(other) && isOnDownNode(other, view));
            List<Task> former = Stream.concat(retired, lost).filter(other -> sameSlot(other, task)).toList();
            successors.put(task.getId(), new Successor(former, cluster.now()));
        }
        if (change.former() instanceof Task before && wanted(before) && !wanted(task)) {
            tasks.stream().filter(next -> Succession.awaitedId(next).equals(task.getId()))
                    .forEach(next -> successors.put(next.getId(), new Successor(List.of(task), cluster.now())));
        }
        if (task.getDesiredState().getNumber() > TaskState.READY_VALUE
                && successors.remove(task.getId()) instanceof Successor successor
                && wanted(task)) {
            boolean late = !cluster.now().isBefore(successor.since().plus(StartRules.OLD_TASK_TIMEOUT));
            for (Task former : successor.former()) {
                boolean excused = isOnDownNode(former, view) ? !task.getNodeId().isEmpty() : late;
                boolean givenUp = data.isGivenUp(former);
                require(givenUp || excused || !runs(former), "a task waits until the one before it has stopped",
                        slot(task) + " " + id(task) + " after " + id(former));
            }
        }
    }

    /** The time limit of a task without a node begins again when the node of a task before it returns. */
    private void returned(Node node, View view) {
        successors.replaceAll((id, successor) -> view.get(Table.TASKS, id) instanceof Task task
                && task.getNodeId().isEmpty()
                && successor.former().stream().anyMatch(former -> former.getNodeId().equals(node.getId()))
                        ? new Successor(successor.former(), cluster.now())
                        : successor);
    }

    private boolean runs(Task task) {
        return cluster.workloads(task.getNodeId()).stream().anyMatch(real -> real.getId().equals(task.getId()));
    }

    static boolean isOnDownNode(Task task, View view) {
        return view.get(Table.NODES, task.getNodeId()) instanceof Node node && isDown(node);
    }

    private static boolean isDown(Node node) {
        return node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    /** Requires that no other object has an address of a task that may still run. */
    private static void addresses(Task task, View view) {
        for (NetworkAttachment own : attachments(task)) {
            String network = own.getNetwork().getId();
            long owners = Stream.concat(
                    view.find(Table.TASKS, By.ALL).stream()
                            .flatMap(other -> attachments(other).stream()),
                    view.find(Table.NODES, By.ALL).stream().flatMap(node -> node.getAttachmentsList().stream()))
                    .filter(other -> other.getNetwork().getId().equals(network)
                            && other.getAddressesList().equals(own.getAddressesList()))
                    .count();
            require(owners <= 1, "an address has one owner", slot(task) + " " + own.getAddressesList());
        }
    }

    private static List<NetworkAttachment> attachments(Task task) {
        boolean neverRuns = task.getNodeId().isEmpty() && !wanted(task);
        return ended(task) || neverRuns ? List.of() : AddressWait.owned(task);
    }

    /** Requires one desired task per slot, or two while a start-first update replaces the first; that in each set. */
    private void slots(Service service, List<Change<Task>> changes, List<Task> tasks, View view) {
        int most = limits(service).tasksInSlot();
        for (Change<Task> change : changes) {
            int count = 0;
            TaskRole role = StagingRules.role(view, change.object());
            for (Task task : tasks) {
                if (wanted(task) && !ended(task) && sameSlot(task, change.object()) && role != TaskRole.DISCARDED
                        && StagingRules.role(view, task) == role && !DeploymentRules.isBesidePredecessor(view, task)) {
                    count++;
                }
            }
            if (count > most) {
                throw new BrokenRule("a slot has no more than " + most + " tasks that are wanted: "
                        + slot(change.object()));
            }
        }
    }

    UpdateLimits limits(Service service) {
        return limits.computeIfAbsent(service.getId(), _ -> UpdateLimits.of(service.getSpec()));
    }

    /** Requires that an update stops no more tasks at once than its parallelism allows. */
    private void parallelism(Service service, List<Change<Task>> changes, List<Task> tasks, View view) {
        List<Task> slots = emptied.computeIfAbsent(service.getId(), any -> new ArrayList<>());
        for (Change<Task> change : changes) {
            Task task = change.object();
            if (change.former() != null
                    && isReplaced(change.former(), task, tasks, view)
                    && slots.stream().noneMatch(slot -> sameSlot(slot, task))) {
                slots.add(task);
            }
        }
        slots.removeIf(slot -> tasks.stream().noneMatch(task -> wanted(task)
                && task.getStatus().getStateValue() < TaskState.RUNNING_VALUE
                && sameSlot(task, slot)));
        long most = limits(service).parallelism();
        if (slots.size() > most) {
            throw new BrokenRule("an update takes down no more than " + most + " at once: "
                    + slots.stream().map(Rules::slot).toList());
        }
    }

    /** Whether a working task was shut down for a task with another spec. */
    private static boolean isReplaced(Task former, Task task, List<Task> tasks, View view) {
        return wanted(former)
                && !wanted(task)
                && passesProbe(former)
                && task.getStatus().getState() == TaskState.RUNNING
                && isWell(view.get(Table.NODES, task.getNodeId())) && !DataScheduling.isEvicted(view, task)
                && tasks.stream().anyMatch(other -> wanted(other)
                        && sameSlot(other, task)
                        && !other.getSpec().getContainer().equals(task.getSpec().getContainer()));
    }

    static boolean isWell(@Nullable Node node) {
        return node != null
                && node.getStatus().getState() == NodeStatus.State.READY
                && node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE;
    }

    /** Reads the status itself, so that the invariants do not depend on the table that they check. */
    static boolean passesProbe(Task task) {
        return task.getStatus().getState() == TaskState.RUNNING
                && (ProbeResults.isReady(task.getStatus()) || ProbeLabels.readiness(task.getSpec()).isEmpty());
    }
}
