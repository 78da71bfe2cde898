package io.osmia.plans.internal;

import io.osmia.model.Displacement;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.volumerecords.PinnedTasks;
import io.osmia.wire.osmia.NodeTasks;
import io.osmia.wire.osmia.PlanStep;
import io.osmia.wire.osmia.ServicePlan;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import static io.osmia.model.TaskFacts.isAlive;

/** What happens to the tasks of one service in a dry run. */
final class ServiceTrace {

    /**
     * A slot, or for a global service a node.
     *
     * @param number counts the changes of a slot that has a task in each set of a staged update
     */
    private record SlotKey(long slot, String nodeId, int number) {}

    /** The tasks that leave and enter a slot. */
    private static final class SlotChange {
        private final Instant began;
        private final long slot;
        private @Nullable Task old;
        private @Nullable Task next;
        private boolean created;

        SlotChange(Instant began, long slot) {
            this.began = began;
            this.slot = slot;
        }

        Optional<Task> old() {
            return Optional.ofNullable(old);
        }

        Optional<Task> next() {
            return Optional.ofNullable(next);
        }

        boolean concernsNode() {
            return Stream.of(old, next).anyMatch(task -> task != null && !task.getNodeId().isEmpty());
        }

        PlanStep.Action action() {
            if (old != null) {
                return next == null ? PlanStep.Action.STOP : PlanStep.Action.REPLACE;
            }
            return created ? PlanStep.Action.CREATE : PlanStep.Action.PLACE;
        }
    }

    private static final int MOST_SENTENCES = 100;

    private final String id;
    private final View origin;
    private final Map<SlotKey, SlotChange> slots = new LinkedHashMap<>();
    private final Set<String> running = new HashSet<>();
    private final Set<String> preemptions = new LinkedHashSet<>();
    private final int runningBefore;
    private int fewest;
    private String name;
    private boolean requested;

    /** Whether a slot may have a task in each set of a canary or blue-green update. */
    private boolean staged;

    /** The slots of a replicated job begin at 0, which otherwise marks a task of a global service. */
    private boolean replicatedJob;

    ServiceTrace(String id, View origin) {
        this.id = id;
        this.origin = origin;
        this.name = id;
        if (origin.get(Table.SERVICES, id) instanceof Service service) {
            describe(service);
        }
        origin.find(Table.TASKS, By.service(id)).forEach(task -> count(task, origin));
        runningBefore = running.size();
        fewest = runningBefore;
    }

    String name() {
        return name;
    }

    /** The request changes the service itself. */
    void markRequested(Service service) {
        describe(service);
        requested = true;
    }

    private void describe(Service service) {
        name = ObjectChanges.name(service);
        replicatedJob = service.getSpec().hasReplicatedJob();
        staged |= StagingLabels.isStaged(service.getSpec());
    }

    /** A stalled update may exchange pending tasks when the plan takes it over; that alone is no effect of the change. */
    boolean isAffected() {
        return requested || fewest < runningBefore || slots.values().stream()
                .anyMatch(slot -> slot.concernsNode() || slot.action() == PlanStep.Action.CREATE);
    }

    /** Updates the number of running tasks. */
    void count(Task task, View view) {
        if (isAlive(task) && task.getStatus().getState() == TaskState.RUNNING
                && HealthyNodes.isUp(view, task.getNodeId())) {
            running.add(task.getId());
        } else {
            running.remove(task.getId());
        }
    }

    void taskChanged(Change.Kind kind, Task task, View after, Instant now) {
        boolean removed = kind == Change.Kind.REMOVE;
        if (removed) {
            running.remove(task.getId());
        } else {
            count(task, after);
        }
        Task former = origin.get(Table.TASKS, task.getId());
        if (Displacement.describe(task).orElse(null) instanceof String part && preemptions.size() < MOST_SENTENCES
                && (former == null || !Displacement.describe(former).equals(Optional.of(part)))) {
            preemptions.add(Displacement.name(task) + " on " + nodeName(task, after) + " " + part);
        }
        if (former == null) {
            if (!removed && isAlive(task)) {
                SlotChange slot = slot(task, now, SlotChange::next);
                slot.next = task;
                slot.created = true;
            } else if (staged) {
                dropNext(task);
            }
        } else if (isAlive(former)
                && (removed || (!isAlive(task) && task.getStatus().getState() != TaskState.COMPLETE))) {
            slot(task, now, SlotChange::old).old = former;
            dropNext(task);
        } else if (isAlive(task) && !Rejections.isOnNode(former) && Rejections.isOnNode(task)) {
            slot(task, now, SlotChange::next).next = task;
        }
    }

    /** The change of the task's slot; during a staged update, the first one in which no other task has this side. */
    private SlotChange slot(Task task, Instant now, Function<SlotChange, Optional<Task>> side) {
        for (int number = 0;; number++) {
            SlotChange slot = slots.computeIfAbsent(key(task, number), any -> new SlotChange(now, task.getSlot()));
            if (!staged || side.apply(slot).map(Task::getId).orElse(task.getId()).equals(task.getId())) {
                return slot;
            }
        }
    }

    private SlotKey key(Task task, int number) {
        return new SlotKey(task.getSlot(), task.getSlot() == 0 && !replicatedJob ? task.getNodeId() : "", number);
    }

    /** Forgets that a task was created or placed in this plan, since it stops again. */
    private void dropNext(Task task) {
        for (int number = 0; slots.get(key(task, number)) instanceof SlotChange slot; number++) {
            if (slot.next != null && slot.next.getId().equals(task.getId())) {
                slot.next = null;
            }
        }
    }

    private Stream<SlotChange> changes() {
        return slots.values().stream().filter(slot -> slot.old != null || slot.next != null);
    }

    /** Called after each commit; the states within a transaction are never visible. */
    void committed() {
        fewest = Math.min(fewest, running.size());
    }

    /** The plan without its nodes and steps. */
    ServicePlan.Builder summary(View end, PendingReasons reasons) {
        List<Task> live = end.find(Table.TASKS, By.service(id)).stream().filter(TaskFacts::isAlive).toList();
        List<Task> pending = live.stream().map(task -> PinnedTasks.asCounted(end, task))
                .filter(task -> !ConditionRules.reported(task).isUp()).toList();
        long wanted = wanted(end, live);
        boolean awaitsPromotion =
                end.get(Table.SERVICES, id) instanceof Service service && StagingLabels.awaitsPromotion(service);
        return ServicePlan.newBuilder()
                .setName(name)
                .setConverges(pending.isEmpty() && (awaitsPromotion || running.size() >= wanted))
                .setCreated(slotsWith(PlanStep.Action.CREATE))
                .setReplaced(slotsWith(PlanStep.Action.REPLACE))
                .setStopped(slotsWith(PlanStep.Action.STOP))
                .setWaves((int) changes().map(slot -> slot.began).distinct().count())
                .setRunningBefore(runningBefore)
                .setFewestRunning(fewest)
                .setRunningAfter(running.size())
                .setWanted(wanted)
                .setAwaitsPromotion(awaitsPromotion)
                .addAllWithoutData(changes().flatMap(slot -> slot.next().stream())
                        .flatMap(task -> withoutData(task, end).stream()).limit(MOST_SENTENCES).toList())
                .addAllPreemptions(preemptions)
                .addAllPending(reasons.of(end, pending));
    }

    private Optional<String> withoutData(Task task, View end) {
        return DataScheduling.missedData(origin, end, task).map(data -> name + "." + task.getSlot() + " will run on "
                + nodeName(task, end) + " without its data, which is in " + data);
    }

    private long wanted(View end, List<Task> live) {
        ServiceSpec spec = end.get(Table.SERVICES, id) instanceof Service service ? service.getSpec()
                : ServiceSpec.getDefaultInstance();
        return spec.hasGlobal() ? live.stream().map(Task::getNodeId).distinct().count()
                : spec.getReplicated().getReplicas();
    }

    private long slotsWith(PlanStep.Action action) {
        return changes().filter(slot -> slot.action() == action).count();
    }

    /** Adds the nodes, and the first steps. */
    void addDetails(ServicePlan.Builder plan, View end, int mostSteps) {
        List<SlotChange> ordered = changes()
                .sorted(Comparator.comparing((SlotChange slot) -> slot.began).thenComparingLong(slot -> slot.slot))
                .toList();
        SortedMap<String, NodeTasks.Builder> nodes = new TreeMap<>();
        Set<Instant> waves = new HashSet<>();
        for (SlotChange slot : ordered) {
            waves.add(slot.began);
            String from = nodeName(slot.old, origin);
            String to = nodeName(slot.next, end);
            NodeTasks.Builder left = nodes.computeIfAbsent(from, node -> NodeTasks.newBuilder().setNode(node));
            left.setStopped(left.getStopped() + 1);
            NodeTasks.Builder entered = nodes.computeIfAbsent(to, node -> NodeTasks.newBuilder().setNode(node));
            entered.setStarted(entered.getStarted() + 1);
            if (plan.getStepsCount() < mostSteps) {
                plan.addSteps(PlanStep.newBuilder().setWave(waves.size()).setAction(slot.action()).setSlot(slot.slot)
                        .setFromNode(from).setToNode(to));
            }
        }
        nodes.remove("");
        nodes.values().forEach(plan::addNodes);
    }

    private static String nodeName(@Nullable Task task, View view) {
        if (task == null) {
            return "";
        }
        return view.get(Table.NODES, task.getNodeId()) instanceof Node node ? ObjectChanges.name(node)
                : task.getNodeId();
    }
}
