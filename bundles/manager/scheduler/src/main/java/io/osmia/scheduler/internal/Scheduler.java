package io.osmia.scheduler.internal;

import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.pluginhost.Attempts;
import io.osmia.pluginhost.Containment;
import io.osmia.scheduler.FormerNodes;
import io.osmia.scheduler.internal.cluster.Accounting;
import io.osmia.scheduler.internal.cluster.FailureMemory;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.scheduler.internal.preemption.Priorities;
import io.osmia.scheduler.internal.preemption.PriorityLabels;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.Priority;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.LogQuota;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Resource;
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
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assigns each pending task a node, or writes the reason into the task's status (rule 4). Updates its accounting from
 * commits, and retries only the groups that a change may have unblocked.
 *
 * <p>The first change after a pause is handled at once; changes in quick succession are collected for {@link #SPACING},
 * which is shorter than rule 4.1.3 allows.
 */
public final class Scheduler implements Reconciler {

    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

    /**
     * Most services that get a log line each in one round; logging more would take longer than placing their tasks.
     */
    private static final int REPORTED = 20;

    static final Duration SPACING = Duration.ofMillis(10);

    /**
     * Most groups in one round. The first tasks of a long queue start without waiting for the last, and later rounds
     * see the changes made meanwhile.
     */
    static final int GROUPS_AT_ONCE = 2_000;

    /** Time for the replacement of an ended task to arrive, before tasks of a lower priority get its room (rule 4.7.7). */
    private static final Duration REPLACEMENT_TIME = Duration.ofMillis(500);

    private final FailureMemory failures = new FailureMemory();
    private final Priorities priorities = new Priorities();
    private final PriorityLabels labels = new PriorityLabels(priorities);
    private final TaskQueue queue = new TaskQueue(priorities);
    private final Map<String, Task> preassigned = new LinkedHashMap<>();
    private final Set<String> preassignedDue = new LinkedHashSet<>();
    private final Containment containment;
    private final ServiceFaults faults;
    private final Retries retries;

    /** False in a dry run, which logs no placements and has to come to an end. */
    private final boolean live;
    private final Round.Setup setup;
    private Accounting accounting = new Accounting();
    private TentativePlacement tentative = accounting.tentative();
    private Instant notBefore = Instant.EPOCH;
    /** Whether the next round is postponed by {@link #REPLACEMENT_TIME}; further ends do not postpone it again. */
    private boolean awaitsReplacement;

    /* The results of the last round, until they are written. */
    private List<Decision> decisions = List.of();
    private final List<GroupOutcome> reported = new ArrayList<>(REPORTED);
    private int servicesPlaced;

    private final LogQuota logQuota = new LogQuota();

    /**
     * @param plugins supplies the installed plugins
     * @param attempts runs the work that calls plugins
     * @param time measures how long plugins take; not used for decisions
     */
    public Scheduler(Supplier<ConstraintCompiler> plugins, Attempts attempts, Supplier<Instant> time) {
        this(plugins, attempts, time, NodeLoads.UNKNOWN);
    }

    /** @param loads its owner calls {@link #inputsChanged} after a measurement that it has announced */
    public Scheduler(Supplier<ConstraintCompiler> plugins, Attempts attempts, Supplier<Instant> time, NodeLoads loads) {
        this(new Containment(), true, plugins, attempts, time, FormerNodes.NONE, loads);
    }

    /** A scheduler that does not log its placements. */
    static Scheduler forDryRun(
            Containment containment, Supplier<ConstraintCompiler> plugins, Attempts attempts, Supplier<Instant> time,
            FormerNodes former, NodeLoads loads) {
        return new Scheduler(containment, false, plugins, attempts, time, former, loads);
    }

    private Scheduler(Containment containment, boolean live, Supplier<ConstraintCompiler> plugins,
            Attempts attempts, Supplier<Instant> time, FormerNodes former, NodeLoads loads) {
        this.containment = containment;
        this.live = live;
        PluginCalls calls =
                new PluginCalls(containment, plugins, attempts, "'osmia plugin ls --all' says why", loads);
        this.faults = calls.faults();
        this.retries = calls.retries();
        this.setup = new Round.Setup(failures, calls, time, former, priorities);
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.CLUSTERS, Table.NODES, Table.SERVICES, Table.TASKS, Table.VOLUMES, Table.RESOURCES);
    }

    @Override
    public void start(View view, Instant now) {
        accounting = new Accounting();
        tentative = accounting.tentative();
        queue.clear();
        preassigned.clear();
        preassignedDue.clear();
        notBefore = Instant.EPOCH;
        awaitsReplacement = false;
        priorities.clear();
        view.find(Table.SERVICES, By.ALL).forEach(service -> priorities.set(service.getId(), Priority.of(service)));
        view.find(Table.NODES, By.ALL).forEach(accounting::put);
        for (Task task : view.find(Table.TASKS, By.ALL)) {
            // rule 4.1.1
            boolean stale = task.getStatus().getState() == TaskState.PENDING && !TaskFacts.isWanted(task);
            if (!stale && !Rejections.isOver(task)) {
                fold(task, now);
            }
        }
        everythingDue();
    }

    /** Why the plugin with that registration fails. May be asked on any thread. */
    Optional<String> trouble(long serviceId) {
        return containment.trouble(serviceId).or(() -> faults.trouble(serviceId));
    }

    /** Retries all pending tasks, because a plugin was installed or removed, or the load was measured. */
    public void inputsChanged() {
        everythingDue();
    }

    /** Retries all pending tasks soon, because a plugin has asked for it. */
    public void retryRequested() {
        retries.request();
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            boolean gone = change.kind() == Change.Kind.REMOVE;
            if (change.object() instanceof Service service) {
                forgetFaults(service, change);
                foldPriority(commit.after(), service.getId(), gone ? 0 : Priority.of(service));
            } else if (change.object() instanceof Task task && priorities.takeVeto(task.getServiceId())) {
                everythingDue();
            }
            switch (change.object()) {
                case Task task when gone -> forget(task.getId());
                case Task task when seen(task, change.former()) -> {}
                case Task task -> fold(task, now);
                case Node node when gone -> accounting.removeNode(node.getId());
                case Node node -> fold(node, change.former());
                case Service service when NamedVolumes.anyMounted(service.getSpec().getTask()) -> queue.allDue();
                case Service service when gone -> queue.due(service.getId());
                case Service service -> {}
                case Resource resource when DataScheduling.dependsOn(resource) ->
                    queue.allDue();
                case Cluster cluster -> everythingDue();
                case Volume volume when change.former() instanceof Volume former && !matters(former, volume) -> {}
                case Volume volume -> everythingDue();
                default -> {}
            }
        }
    }

    private void foldPriority(View view, String serviceId, int priority) {
        if (priorities.set(serviceId, priority)) {
            view.find(Table.TASKS, By.service(serviceId)).forEach(labels::check);
            queue.reorder();
            everythingDue();
        } else if (priorities.takeVeto(serviceId)) {
            everythingDue();
        }
    }

    /** A new spec may have corrected the input on which a plugin failed. */
    private void forgetFaults(Service service, Change<?> change) {
        if (change.kind() == Change.Kind.UPDATE && change.former() instanceof Service former
                && former.getSpec().equals(service.getSpec())) {
            return;
        }
        containment.forget(service.getId());
        if (faults.forget(service.getId())) {
            queue.due(service.getId());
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

    /** A change of the volume's publish status alone follows from placements and needs no retry. */
    private static boolean matters(Volume before, Volume volume) {
        return !before.getSpec().equals(volume.getSpec()) || !before.getVolumeInfo().equals(volume.getVolumeInfo());
    }

    /**
     * Whether this version of the task is known. The scheduler's own writes come back as commits after {@link #written}
     * has read them. A transaction can change a task twice, and both changes have its version.
     */
    private boolean seen(Task task, @Nullable Object former) {
        boolean changedAgain = former instanceof Task before && version(before) == version(task);
        @Nullable Task known = accounting.get(task.getId());
        known = known != null ? known : queue.get(task.getId());
        known = known != null ? known : preassigned.get(task.getId());
        return known != null && (changedAgain ? version(known) > version(task) : version(known) >= version(task));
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
            labels.check(task);
        }
    }

    private void ended(Task task, Instant now) {
        @Nullable Task former = accounting.get(task.getId());
        if (former != null) {
            failures.ended(former.getNodeId(), task, now);
            if (!awaitsReplacement && priorities.outranksAny(task) && TaskFacts.isWanted(task)
                    && !(queue.isEmpty() && preassigned.isEmpty())) {
                awaitsReplacement = true;
                notBefore = now.plus(REPLACEMENT_TIME);
            }
        }
        forget(task.getId());
    }

    private void forget(String taskId) {
        queue.remove(taskId);
        preassigned.remove(taskId);
        preassignedDue.remove(taskId);
        unaccount(taskId);
    }

    /** Releases the task's resources and retries pending tasks, which may wait for them (rule 4.1.4). */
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
        if (isDue()) {
            return notBefore;
        }
        // The retry comes within seconds, and then looks at the faults too.
        return live && retries.dueAt() instanceof Instant retry ? retry : faults.retryAt();
    }

    private boolean isDue() {
        return queue.anyDue() || !preassignedDue.isEmpty() || labels.anyOutdated();
    }

    @Override
    public Result decide(View view, Instant now) {
        if (live && faults.expire(now)) {
            everythingDue();
        }
        if (live && retries.takeDue(now)) {
            everythingDue();
        }
        if (!isDue() || now.isBefore(notBefore)) {
            return Result.REST;
        }
        // Takes back the placements of a round that was not written.
        tentative.undo();
        forgetReport();
        awaitsReplacement = false;
        decisions = new ArrayList<>();
        SortedMap<Integer, List<Task>> withNodes = takePreassigned();
        SortedMap<Integer, List<List<Task>>> groups = queue.takeDue(GROUPS_AT_ONCE);
        notBefore = queue.anyDue() ? now : now.plus(SPACING);
        SortedSet<Integer> levels = new TreeSet<>(groups.keySet());
        levels.addAll(withNodes.keySet());
        Placer placer = new Placer(new Round(setup, view, tentative, now));
        for (int priority : levels.reversed()) {
            decisions.addAll(confirm(placer, withNodes.getOrDefault(priority, List.of())));
            place(placer, groups.getOrDefault(priority, List.of()));
        }
        List<Edit> edits = new ArrayList<>(DecisionBatch.edits(decisions));
        edits.addAll(labels.takeEdits());
        return Result.of(edits);
    }

    private void place(Placer placer, List<List<Task>> groups) {
        List<GroupOutcome> outcomes = placer.place(groups);
        for (int i = 0; i < groups.size(); i++) {
            decisions.addAll(outcomes.get(i).decisions());
            settle(outcomes.get(i), groups.get(i));
        }
    }

    /** The due tasks that have their node already, by priority. */
    private SortedMap<Integer, List<Task>> takePreassigned() {
        SortedMap<Integer, List<Task>> due = new TreeMap<>();
        for (String id : preassignedDue) {
            if (preassigned.get(id) instanceof Task task) {
                due.computeIfAbsent(priorities.of(task.getServiceId()), _ -> new ArrayList<>()).add(task);
            }
        }
        preassignedDue.clear();
        return due;
    }

    /** Tasks that have their node already come first within their priority (rule 4.1.3). */
    private List<Decision> confirm(Placer placer, List<Task> due) {
        List<Placer.Confirmation> confirmations = placer.confirm(due);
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
        if (live && outcome.placedSome()) {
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

    /** Updates the accounting from the stored tasks. Tasks whose decision was dropped are retried. */
    @Override
    public void written(View view, Instant now) {
        tentative.keep(); // the loop below corrects each task that was not written
        if (decisions.stream().anyMatch(Decision.Assign.class::isInstance) && accounting.takeAffinityUse()) {
            everythingDue();
        }
        Set<String> missed = new HashSet<>();
        int placed = 0;
        for (Decision decision : decisions) {
            String id = decision.task().getId();
            @Nullable Task stored = view.get(Table.TASKS, id);
            boolean written = stored != null && decision.written(stored);
            if (decision instanceof Decision.Assign && !preassigned.containsKey(id)) {
                placed += written ? 1 : 0;
                if (!written) {
                    missed.add(id);
                }
            }
            if (stored == null) {
                forget(id);
            } else if (!written) {
                fold(stored, now);
                // Other tasks may have been refused because of the dropped placement.
                everythingDue();
            } else if (decision instanceof Decision.Refuse || decision instanceof Decision.Release) {
                keepWaiting(stored, now);
            } else {
                fold(stored, now);
            }
        }
        report(placed, missed, now);
        decisions = List.of();
    }

    /** Keeps a refused task pending. Writing its reason must not trigger a retry. */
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
     * @param missed ids of the tasks whose assignment was not written
     */
    private void report(int placed, Set<String> missed, Instant now) {
        if (servicesPlaced > REPORTED) {
            LOG.info("placed {} tasks of {} services at once", placed, servicesPlaced);
        } else {
            reported.forEach(outcome -> report(outcome, missed, now));
        }
        forgetReport();
    }

    private void report(GroupOutcome outcome, Set<String> missed, Instant now) {
        long own = outcome.decisions().stream()
                .filter(Decision.Assign.class::isInstance)
                .filter(decision -> !missed.contains(decision.task().getId()))
                .count();
        if (own > 0 && outcome.serviceId().isEmpty()) {
            LOG.debug("placed a task without a service");
        } else if (own > 0) {
            String strategy = outcome.strategy().label();
            logQuota.take(outcome.serviceId() + strategy, now).ifPresent(note -> LOG.info(
                    "service {} ({}): {} placed {} of its tasks{}", outcome.serviceName(), outcome.serviceId(),
                    strategy, own, note));
        }
    }

    private void forgetReport() {
        reported.clear();
        servicesPlaced = 0;
    }
}
