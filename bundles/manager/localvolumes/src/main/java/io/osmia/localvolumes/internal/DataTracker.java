package io.osmia.localvolumes.internal;

import io.osmia.model.ContainerTasks;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.ImageVolumes;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the records of slots and data up to date as tasks run, and ends the operations whose successor has started or whose leader is gone. */
public final class DataTracker implements Reconciler {

    /** How long the successor of a move may wait for its node, or on it. */
    private static final Duration PLACEMENT = Duration.ofSeconds(30);

    private final long leadership;
    private final BiConsumer<View, List<VolumeSlot>> listener;
    private final SortedSet<VolumeSlot> touched = new TreeSet<>();
    private final SortedSet<String> removedNodes = new TreeSet<>();
    private final SortedSet<String> nodesToTell = new TreeSet<>();
    private final SortedMap<String, Task> tasks = new TreeMap<>();
    private final Consumer<String> marker;
    private final SortedMap<VolumeSlot, Instant> unplaced = new TreeMap<>();
    private final RejoinTimer rejoins = new RejoinTimer();

    /**
     * @param listener gets the slots that may have changed, at first all of them
     * @param marker gets the ids of the nodes whose records have changed
     */
    public DataTracker(long leadership, BiConsumer<View, List<VolumeSlot>> listener, Consumer<String> marker) {
        this.marker = marker;
        this.leadership = leadership;
        this.listener = listener;
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.CLUSTERS, Table.NODES, Table.SERVICES, Table.TASKS, Table.RESOURCES);
    }

    @Override
    public void start(View view, Instant now) {
        touch(DataSlots.all(view));
        view.find(Table.SERVICES, By.ALL).forEach(service -> touchTasks(view, service));
        Stream.concat(ReportedVolumes.REPORTS.keys(view).stream(),
                DataRecord.allCopies(view).stream().map(Copy::nodeId))
                .filter(id -> view.get(Table.NODES, id) == null)
                .forEach(removedNodes::add);
    }

    @Override
    public void commit(Commit commit, Instant now) {
        View view = commit.after();
        for (Change<?> change : commit.changes()) {
            switch (change.object()) {
                case Task task when ContainerTasks.is(task) -> {
                    if (change.former() instanceof Task former && ContainerTasks.containerId(former).isEmpty()) {
                        touchContainer(task);
                    }
                }
                case Task task -> touch(task);
                case Service service -> {
                    nodesToTell.addAll(VolumeOwners.nodesOf(view, service));
                    if (change.former() instanceof Service former) {
                        nodesToTell.addAll(VolumeOwners.nodesOf(view, former));
                    }
                    touch(DataSlots.ofService(view, service.getId()));
                    touchTasks(view, service);
                }
                case Node node -> {
                    touch(DataSlots.busy(view));
                    if (change.kind() == Change.Kind.REMOVE) {
                        removedNodes.add(node.getId());
                    }
                }
                case Resource resource when DataRecord.COPIES.key(resource).orElse(null) instanceof String key ->
                    copyChanged(view, new Copy(DataRecord.COPIES.get(view, key)));
                case Resource resource when ReportedVolumes.REPORTS.key(resource)
                        .orElse(null) instanceof String nodeId -> {
                    nodesToTell.add(nodeId); // of the volumes to hold
                    if (!ImageVolumes.on(view, nodeId).isEmpty()) {
                        view.find(Table.TASKS, By.node(nodeId)).forEach(this::touch);
                    }
                }
                case Resource resource -> DataSlots.RECORDS.key(resource)
                        .ifPresent(key -> touched.add(VolumeSlot.of(DataSlots.RECORDS.get(view, key))));
                case Cluster cluster -> start(view, now);
                default -> {}
            }
        }
    }

    /** Notes the nodes that need their records again. In a conflict that includes the nodes of the homes, which have to measure them. */
    private void copyChanged(View view, Copy copy) {
        if (!copy.nodeId().isEmpty()) {
            (view.get(Table.NODES, copy.nodeId()) == null ? removedNodes : nodesToTell).add(copy.nodeId());
        }
        if (copy.state() == LocalData.State.LOST && NamedVolumes.isFolder(copy.name())) {
            view.find(Table.NODES, By.ALL).forEach(node -> nodesToTell.add(node.getId()));
        }
        for (String slotName : copy.divergedSlots()) {
            new DataRecord(view, copy.name()).homeOf(slotName).ifPresent(home -> nodesToTell.add(home.nodeId()));
        }
    }

    private void touchTasks(View view, Service service) {
        if (NamedVolumes.anyMounted(service.getSpec().getTask())) {
            view.find(Table.TASKS, By.service(service.getId())).forEach(this::touch);
        }
    }

    /** Queues a single container once the engine has created it, and with it its volumes. */
    private void touchContainer(Task task) {
        if (!ContainerTasks.containerId(task).isEmpty() && ContainerTasks.record(task).getVolumesCount() > 0) {
            tasks.put(task.getId(), task);
        }
    }

    private void touch(Task task) {
        if (NamedVolumes.anyMounted(task.getSpec())) {
            tasks.put(task.getId(), task);
            if (task.getSlot() != 0 && !task.hasJobIteration()) {
                touched.add(VolumeSlot.of(task));
            }
        }
    }

    private void touch(Collection<SlotVolumes> records) {
        records.forEach(record -> touched.add(VolumeSlot.of(record)));
    }

    @Override
    public Result decide(View view, Instant now) {
        touched.addAll(unplaced.keySet());
        touched.addAll(rejoins.due(now));
        touch(DataSlots.evicting(view));
        List<Edit> edits = new ArrayList<>();
        // The end of a task can make the copy of the slot's other task the current one.
        for (VolumeSlot slot : touched) {
            slot.tasks(view, TaskFacts::isAlive).forEach(task -> tasks.putIfAbsent(task.getId(), task));
        }
        tasks.values().forEach(task -> edits.addAll(SlotSync.of(view, task)));
        for (VolumeSlot slot : touched) {
            SlotVolumes record = slot.stored(view);
            edits.addAll(SlotSync.of(view, slot));
            rejoins.review(view, slot, now).ifPresent(edits::add);
            outcome(view, slot, record.getOperation(), now).ifPresent(error -> edits.add(
                    Edit.of("end of the operation of slot", slot.name(view),
                            tx -> new SlotEdits(tx, slot).end(record, error))));
        }
        for (String node : removedNodes) {
            edits.add(Edit.of("volumes of node", node, tx -> ReportedVolumes.REPORTS.remove(tx, node)));
            DataRecord.copiesOn(view, node).forEach(
                    copy -> edits.add(Edit.of("copy on node", node, tx -> new ReportSync(tx).nodeRemoved(copy))));
        }
        nodesToTell.forEach(marker);
        nodesToTell.clear();
        tasks.clear();
        listener.accept(view, List.copyOf(touched));
        touched.clear();
        removedNodes.clear();
        return Result.of(edits);
    }

    /** The error with which the operation ends now, or an empty text for a success. */
    private Optional<String> outcome(View view, VolumeSlot slot, VolumeOperation operation, Instant now) {
        Instant limit = Objects.requireNonNullElse(unplaced.remove(slot), now.plus(PLACEMENT));
        if (operation.getStep() != Step.STARTING) {
            boolean hasLeader = operation.getLeadership() == leadership || MoveRun.isResumable(view, operation);
            return operation.getStep() == Step.ENDED || hasLeader ? Optional.empty()
                    : Optional.of("the cluster's leader has changed");
        }
        boolean placed = !operation.getTaskId().isEmpty();
        Task task = placed ? view.get(Table.TASKS, operation.getTaskId())
                : slot.tasks(view, TaskFacts::isAlive).stream().findFirst().orElse(null);
        if (slot.stored(view).getStopped() || (task == null ? !placed : TaskFacts.isRunning(task))) {
            return Optional.of("");
        }
        if (task == null || !TaskFacts.isAlive(task) || (isHeldUp(task) && !now.isBefore(limit))
                || DataNodes.isAway(view, operation.getNodeId())) {
            String why = task == null ? "" : task.getStatus().getErr();
            return Optional.of("the task has not started on " + DataNodes.name(view, operation.getNodeId())
                    + (why.isEmpty() ? "" : ": " + why));
        }
        if (isHeldUp(task)) {
            unplaced.put(slot, limit);
        }
        return Optional.empty();
    }

    private static boolean isHeldUp(Task task) {
        return task.getNodeId().isEmpty() || !task.getStatus().getErr().isEmpty();
    }

    @Override
    public @Nullable Instant deadline() {
        return touched.isEmpty() && tasks.isEmpty() && nodesToTell.isEmpty()
                && removedNodes.isEmpty()
                        ? Stream.concat(unplaced.values().stream(), rejoins.deadlines()).min(Instant::compareTo)
                                .orElse(null)
                        : Instant.EPOCH;
    }
}
