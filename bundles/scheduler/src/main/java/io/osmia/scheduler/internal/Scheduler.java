package io.osmia.scheduler.internal;

import io.osmia.containment.Attempts;
import io.osmia.containment.Containment;
import io.osmia.scheduler.internal.cluster.Accounting;
import io.osmia.scheduler.internal.cluster.FailureMemory;
import io.osmia.scheduler.internal.cluster.Trial;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.wire.Rejections;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.Volume;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives every pending task a node, or says on the task why there is none (rule 4). Folds commits into its accounting, looks
 * again only at groups for which something changed, and places their tasks in a copy of it.
 *
 * <p>A change after a pause is acted on at once, changes in quick succession are gathered for {@link #SPACING}: sooner than
 * rule 4.1.3 asks, and never later.
 */
public final class Scheduler implements Reconciler {

    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

    /** With more services at once, a line for each would take longer than to place their tasks. */
    private static final int REPORTED = 20;

    static final Duration SPACING = Duration.ofMillis(10);

    /**
     * So many groups are placed and written together. The first tasks of a long queue start without waiting for the last ones,
     * and those are placed with the knowledge of what has happened meanwhile.
     */
    static final int GROUPS_AT_ONCE = 2_000;

    private final FailureMemory failures = new FailureMemory();
    private final TaskQueue queue = new TaskQueue();
    private final Map<String, Task> preassigned = new LinkedHashMap<>();
    private final Set<String> preassignedDue = new LinkedHashSet<>();
    private final Containment containment = new Containment();
    private final Placer placer;
    private Accounting accounting = new Accounting();
    private Trial trial = accounting.trial();
    private Instant notBefore = Instant.EPOCH;

    /* What the last look came to, until it is written. */
    private List<Decision> decisions = List.of();
    private final List<GroupOutcome> reported = new ArrayList<>(REPORTED);
    private int servicesPlaced;
    /** How many of the decisions are about tasks that had their node already. */
    private int confirmed;

    /**
     * @param plugins those installed now
     * @param attempts runs what calls plugins
     * @param time measures how long plugins take; not used for decisions
     */
    public Scheduler(Supplier<ConstraintCompiler> plugins, Attempts attempts, Supplier<Instant> time) {
        PluginCalls calls =
                new PluginCalls(containment, plugins, attempts, "'osmia plugin ls --all' says why");
        this.placer = new Placer(failures, calls, time);
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.CLUSTERS, Table.NODES, Table.SERVICES, Table.TASKS, Table.VOLUMES);
    }

    @Override
    public void start(View view, Instant now) {
        accounting = new Accounting();
        trial = accounting.trial();
        queue.clear();
        preassigned.clear();
        preassignedDue.clear();
        notBefore = Instant.EPOCH;
        view.find(Table.NODES, By.ALL).forEach(accounting::put);
        for (Task task : view.find(Table.TASKS, By.ALL)) {
            // rule 4.1.1
            boolean stale = task.getStatus().getState() == TaskState.PENDING && !TaskStatuses.wanted(task);
            if (!stale && !Rejections.isOver(task)) {
                fold(task, now);
            }
        }
        everythingDue();
    }

    /** Why the plugin with that registration is not called any more. May be asked on any thread. */
    Optional<String> trouble(long serviceId) {
        return containment.trouble(serviceId);
    }

    /** Plugins came or went: what waited for them may go on. */
    public void pluginsChanged() {
        everythingDue();
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            boolean gone = change.kind() == Change.Kind.REMOVE;
            switch (change.object()) {
                case Task task when gone -> forget(task.getId());
                case Task task when seen(task) -> {}
                case Task task -> fold(task, now);
                case Node node when gone -> accounting.removeNode(node.getId());
                case Node node -> fold(node, change.former());
                case Service service when gone -> queue.due(service.getId());
                case Service service -> {}
                case Cluster cluster -> everythingDue();
                case Volume volume when change.former() instanceof Volume former && !matters(former, volume) -> {}
                case Volume volume -> everythingDue();
                default -> {}
            }
        }
    }

    private void fold(Node node, @Nullable Object former) {
        accounting.put(node);
        if (!(former instanceof Node before) || matters(before, node)) {
            everythingDue();
        }
    }

    private static boolean matters(Node before, Node node) {
        return !before.getSpec().equals(node.getSpec())
                || !before.getStatus().equals(node.getStatus())
                || before.getRole() != node.getRole()
                || !before.getDescription().equals(node.getDescription());
    }

    /** Which nodes have the volume follows from what is decided here. */
    private static boolean matters(Volume before, Volume volume) {
        return !before.getSpec().equals(volume.getSpec()) || !before.getVolumeInfo().equals(volume.getVolumeInfo());
    }

    /** Own writes come back as commits, some of them after a look at the state itself already showed them. */
    private boolean seen(Task task) {
        @Nullable Task known = accounting.get(task.getId());
        known = known != null ? known : queue.get(task.getId());
        known = known != null ? known : preassigned.get(task.getId());
        return known != null && version(known) >= version(task);
    }

    private static long version(Task task) {
        return task.getMeta().getVersion().getIndex();
    }

    private void fold(Task task, Instant now) {
        int state = task.getStatus().getState().getNumber();
        if (Rejections.isOver(task)) {
            ended(task, now);
        } else if (state < TaskState.PENDING.getNumber()) {
            forget(task.getId());
        } else if (task.getNodeId().isEmpty()) {
            unaccount(task.getId());
            queue.put(task);
        } else if (state == TaskState.PENDING.getNumber()) {
            unaccount(task.getId());
            preassigned.put(task.getId(), task);
            preassignedDue.add(task.getId());
        } else {
            queue.remove(task.getId());
            preassigned.remove(task.getId());
            accounting.place(task);
        }
    }

    private void ended(Task task, Instant now) {
        @Nullable Task former = accounting.get(task.getId());
        if (former != null) {
            failures.ended(former.getNodeId(), task, now);
        }
        forget(task.getId());
    }

    private void forget(String taskId) {
        queue.remove(taskId);
        preassigned.remove(taskId);
        preassignedDue.remove(taskId);
        unaccount(taskId);
    }

    /** What a task gives back may be what another one waits for (rule 4.1.4). */
    private void unaccount(String taskId) {
        if (accounting.remove(taskId) != null) {
            everythingDue();
        }
    }

    private void everythingDue() {
        queue.allDue();
        preassignedDue.addAll(preassigned.keySet());
    }

    @Override
    public @Nullable Instant deadline() {
        return queue.anyDue() || !preassignedDue.isEmpty() ? notBefore : null;
    }

    @Override
    public Result decide(View view, Instant now) {
        boolean due = queue.anyDue() || !preassignedDue.isEmpty();
        if (!due || now.isBefore(notBefore)) {
            return Result.REST;
        }
        // decisions that were never written do not count
        trial.undo();
        forgetReport();
        decisions = confirm(view, now);
        confirmed = decisions.size();
        List<List<Task>> groups = queue.takeDue(GROUPS_AT_ONCE);
        notBefore = queue.anyDue() ? now : now.plus(SPACING);
        List<GroupOutcome> outcomes = placer.place(view, trial, groups, now);
        for (int i = 0; i < groups.size(); i++) {
            decisions.addAll(outcomes.get(i).decisions());
            settle(outcomes.get(i), groups.get(i));
        }
        return Result.of(DecisionBatch.edits(decisions));
    }

    /** Tasks that have their node already come first (rule 4.1.3). */
    private List<Decision> confirm(View view, Instant now) {
        List<Task> due = preassignedDue.stream()
                .map(preassigned::get)
                .filter(Objects::nonNull)
                .toList();
        preassignedDue.clear();
        List<Placer.Confirmation> confirmations = placer.confirm(view, trial, due, now);
        List<Decision> confirmed = new ArrayList<>();
        for (int i = 0; i < due.size(); i++) {
            confirmations.get(i).decision().ifPresent(confirmed::add);
            if (confirmations.get(i).again()) {
                preassignedDue.add(due.get(i).getId());
            }
        }
        return confirmed;
    }

    private void settle(GroupOutcome outcome, List<Task> group) {
        if (outcome.placedSome()) {
            servicesPlaced++;
            if (reported.size() < REPORTED) {
                reported.add(outcome);
            }
        }
        outcome.dropped().forEach(task -> queue.remove(task.getId()));
        if (outcome.again()) {
            group.forEach(queue::put);
        }
    }

    /** Takes over what is stored now. Void decisions are made again: their tasks still wait. */
    @Override
    public void written(View view, Instant now) {
        trial.keep(); // each of its tasks is looked at now
        if (decisions.stream().anyMatch(Decision.Assign.class::isInstance) && accounting.takeAttention()) {
            everythingDue();
        }
        Set<String> missed = new HashSet<>();
        int placed = 0;
        for (int i = 0; i < decisions.size(); i++) {
            Decision decision = decisions.get(i);
            String id = decision.task().getId();
            @Nullable Task stored = view.get(Table.TASKS, id);
            boolean written = stored != null && decision.written(stored);
            if (decision instanceof Decision.Assign && i >= confirmed) {
                placed += written ? 1 : 0;
                if (!written) {
                    missed.add(id);
                }
            }
            if (stored == null) {
                forget(id);
            } else if (!written) {
                fold(stored, now);
                // others may have been refused for its sake
                everythingDue();
            } else if (decision instanceof Decision.Refuse) {
                keepWaiting(stored, now);
            } else {
                fold(stored, now);
            }
        }
        report(placed, missed);
        decisions = List.of();
    }

    /** The reason why the task waits is written; that alone is no cause to look at it again. */
    private void keepWaiting(Task stored, Instant now) {
        if (stored.getStatus().getState() != TaskState.PENDING) {
            fold(stored, now);
        } else if (stored.getNodeId().isEmpty()) {
            queue.keep(stored);
        } else {
            preassigned.put(stored.getId(), stored);
        }
    }

    /**
     * @param placed how many tasks have got a node
     * @param missed those that have not after all
     */
    private void report(int placed, Set<String> missed) {
        if (servicesPlaced > REPORTED) {
            LOG.info("placed {} tasks of {} services at once", placed, servicesPlaced);
        } else {
            reported.forEach(outcome -> report(outcome, missed));
        }
        forgetReport();
    }

    private static void report(GroupOutcome outcome, Set<String> missed) {
        long own = outcome.decisions().stream()
                .filter(Decision.Assign.class::isInstance)
                .filter(decision -> !missed.contains(decision.task().getId()))
                .count();
        if (own > 0) {
            LOG.info(
                    "service {} ({}): {} placed {} of its tasks",
                    outcome.serviceName(),
                    outcome.serviceId(),
                    outcome.strategy() == null ? "the built-in order" : outcome.strategy().label(),
                    own);
        }
    }

    private void forgetReport() {
        reported.clear();
        servicesPlaced = 0;
    }
}
