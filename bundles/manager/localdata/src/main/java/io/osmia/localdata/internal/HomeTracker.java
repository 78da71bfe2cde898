package io.osmia.localdata.internal;

import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.DataRecords;
import io.osmia.store.DataUse;
import io.osmia.store.HeldVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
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
public final class HomeTracker implements Reconciler {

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

    /**
     * @param listener gets the slots that may have changed, at first all of them
     * @param marker gets the ids of the nodes whose records have changed
     */
    public HomeTracker(long leadership, BiConsumer<View, List<VolumeSlot>> listener, Consumer<String> marker) {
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
        touch(SlotHomes.all(view));
        view.find(Table.SERVICES, By.ALL).forEach(service -> touchTasks(view, service));
        Stream.concat(HeldVolumes.RECORDS.keys(view).stream(), DataRecords.all(view).stream().map(LocalData::getNodeId))
                .filter(id -> view.get(Table.NODES, id) == null)
                .forEach(removedNodes::add);
    }

    @Override
    public void commit(Commit commit, Instant now) {
        View view = commit.after();
        for (Change<?> change : commit.changes()) {
            switch (change.object()) {
                case Task task -> touch(task);
                case Service service -> {
                    touch(SlotHomes.ofService(view, service.getId()));
                    touchTasks(view, service);
                }
                case Node node -> {
                    touch(SlotHomes.onNode(view, node.getId()));
                    if (change.kind() == Change.Kind.REMOVE) {
                        removedNodes.add(node.getId());
                    }
                }
                case Resource resource when DataRecords.RECORDS.key(resource).orElse(null) instanceof String key -> {
                    String nodeId = DataRecords.RECORDS.get(view, key).getNodeId();
                    if (!nodeId.isEmpty()) {
                        (view.get(Table.NODES, nodeId) == null ? removedNodes : nodesToTell).add(nodeId);
                    }
                }
                case Resource resource -> SlotHomes.RECORDS.key(resource)
                        .ifPresent(key -> touched.add(VolumeSlot.of(SlotHomes.RECORDS.get(view, key))));
                case Cluster cluster -> start(view, now);
                default -> {}
            }
        }
    }

    private void touchTasks(View view, Service service) {
        if (NamedVolumes.anyMounted(service.getSpec().getTask())) {
            view.find(Table.TASKS, By.service(service.getId())).forEach(this::touch);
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
        touch(SlotHomes.evicting(view));
        List<Edit> edits = new ArrayList<>();
        tasks.values().stream().filter(task -> !DataUpkeep.after(view, task).isEmpty())
                .forEach(task -> edits.add(Edit.of("data of task", task.getId(),
                        tx -> DataUpkeep.after(tx, task).forEach(data -> DataRecords.put(tx, data.toBuilder())))));
        for (VolumeSlot slot : touched) {
            SlotVolumes record = slot.read(view);
            if (isStale(view, slot, record)) {
                edits.add(Edit.of("home of slot", slot.name(view), tx -> new DataUpkeep(tx).store(slot)));
            }
            outcome(view, slot, record.getOperation(), now).ifPresent(error -> edits.add(
                    Edit.of("end of the operation of slot", slot.name(view),
                            tx -> new SlotEdits(tx, slot).end(record, error))));
        }
        removedNodes.forEach(id -> edits.add(Edit.of("volumes of node", id, tx -> forget(tx, id))));
        nodesToTell.forEach(marker);
        nodesToTell.clear();
        tasks.clear();
        listener.accept(view, List.copyOf(touched));
        touched.clear();
        removedNodes.clear();
        return Result.of(edits);
    }

    private static boolean isStale(View view, VolumeSlot slot, SlotVolumes record) {
        return slot.isUnbound(view) ? SlotHomes.isStored(view, record)
                : !DataUpkeep.withoutEndedTasks(view, record)
                        .equals(SlotHomes.stored(view, slot.serviceId(), slot.number()))
                        || !DataUpkeep.unrecorded(view, record).isEmpty();
    }

    /** The records that slots wait for stay, since the machine may join again. */
    private static void forget(Tx tx, String nodeId) {
        HeldVolumes.RECORDS.remove(tx, nodeId);
        DataRecords.onNode(tx, nodeId).stream()
                .filter(data -> SlotHomes.users(tx, data).isEmpty() && !isAwaited(tx, data))
                .forEach(data -> DataRecords.remove(tx, data));
    }

    /** Whether a new service would go to this copy. It has no slot yet that could hold the record. */
    private static boolean isAwaited(View view, LocalData data) {
        return data.getWritten() && !data.getFormer() && view.find(Table.SERVICES, By.ALL).stream()
                .filter(service -> SlotHomes.ofService(view, service.getId()).isEmpty())
                .map(service -> DataUse.of(view, service, 1))
                .anyMatch(use -> use.hasHome() && use.written().contains(data.getName()));
    }

    /** The error with which the operation ends now, or an empty text for a success. */
    private Optional<String> outcome(View view, VolumeSlot slot, VolumeOperation operation, Instant now) {
        Instant limit = Objects.requireNonNullElse(unplaced.remove(slot), now.plus(PLACEMENT));
        if (operation.getStep() != Step.STARTING) {
            return operation.getStep() == Step.ENDED || operation.getLeadership() == leadership ? Optional.empty()
                    : Optional.of("the cluster's leader has changed");
        }
        boolean placed = !operation.getTaskId().isEmpty();
        Task task = placed ? view.get(Table.TASKS, operation.getTaskId())
                : slot.tasks(view, TaskFacts::isAlive).stream().findFirst().orElse(null);
        if (task == null ? !placed : TaskFacts.isRunning(task)) {
            return Optional.of("");
        }
        if (task == null || !TaskFacts.isAlive(task) || (isHeldUp(task) && !now.isBefore(limit))
                || SlotHomes.isAway(view.get(Table.NODES, operation.getNodeId()))) {
            String why = task == null ? "" : task.getStatus().getErr();
            return Optional.of("the task has not started on " + SlotHomes.nodeName(view, operation.getNodeId())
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
        return touched.isEmpty() && tasks.isEmpty() && nodesToTell.isEmpty() && removedNodes.isEmpty()
                ? unplaced.values().stream().min(Instant::compareTo).orElse(null)
                : Instant.EPOCH;
    }
}
