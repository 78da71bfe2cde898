package io.osmia.localdata.internal;

import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.HeldVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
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
import org.jspecify.annotations.Nullable;

/** Stores the homes of slots as their tasks run, and ends the operations whose successor has started or whose leader is gone. */
public final class HomeTracker implements Reconciler {

    /** How long the successor of a move may wait for its node. */
    private static final Duration PLACEMENT = Duration.ofSeconds(30);

    private final long leadership;
    private final BiConsumer<View, List<VolumeSlot>> listener;
    private final SortedSet<VolumeSlot> touched = new TreeSet<>();
    private final SortedSet<String> removedNodes = new TreeSet<>();
    private final SortedMap<VolumeSlot, Instant> unplaced = new TreeMap<>();

    /** @param listener gets the slots that may have changed, at first all of them */
    public HomeTracker(long leadership, BiConsumer<View, List<VolumeSlot>> listener) {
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
        HeldVolumes.RECORDS.keys(view).stream().filter(id -> view.get(Table.NODES, id) == null)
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
                case Resource resource -> SlotHomes.RECORDS.key(resource)
                        .ifPresent(key -> touched.add(VolumeSlot.of(SlotHomes.RECORDS.get(view, key))));
                case Cluster cluster -> start(view, now);
                default -> {}
            }
        }
    }

    private void touchTasks(View view, Service service) {
        if (NamedVolumes.anyWritten(service.getSpec().getTask())) {
            view.find(Table.TASKS, By.service(service.getId())).forEach(this::touch);
        }
    }

    private void touch(Task task) {
        if (task.getSlot() != 0 && !task.hasJobIteration() && NamedVolumes.anyWritten(task.getSpec())) {
            touched.add(new VolumeSlot(task.getServiceId(), task.getSlot()));
        }
    }

    private void touch(Collection<SlotVolumes> records) {
        records.forEach(record -> touched.add(VolumeSlot.of(record)));
    }

    @Override
    public Result decide(View view, Instant now) {
        touched.addAll(unplaced.keySet());
        List<Edit> edits = new ArrayList<>();
        for (VolumeSlot slot : touched) {
            SlotVolumes record = slot.read(view);
            if (!record.equals(SlotHomes.stored(view, slot.serviceId(), slot.number()))
                    || (record.getVolumesCount() > 0 && isUnbound(view, slot))) {
                edits.add(Edit.of("home of slot", slot.name(view), tx -> store(tx, slot)));
            }
            outcome(view, slot, record.getOperation(), now).ifPresent(error -> edits.add(
                    Edit.of("end of the operation of slot", slot.name(view),
                            tx -> new SlotEdits(tx, slot).end(record, error))));
        }
        removedNodes.forEach(id -> edits.add(Edit.of("volumes of node", id, tx -> HeldVolumes.RECORDS.remove(tx, id))));
        listener.accept(view, List.copyOf(touched));
        touched.clear();
        removedNodes.clear();
        return Result.of(edits);
    }

    private static boolean isUnbound(View view, VolumeSlot slot) {
        return SlotHomes.policy(view, slot.serviceId()) == VolumePolicy.DISPOSABLE;
    }

    /** The node remembers when a slot gave its volumes up, so that a later service finds the newest copy. */
    private static void store(Tx tx, VolumeSlot slot) {
        SlotVolumes stored = SlotHomes.stored(tx, slot.serviceId(), slot.number());
        SlotVolumes current = slot.read(tx);
        HeldVolumes.mark(tx, stored.getNodeId(), stored.getVolumesList(), false);
        if (isUnbound(tx, slot)) {
            SlotHomes.remove(tx, stored);
        } else if (!current.equals(stored)) {
            SlotHomes.put(tx, current);
        }
    }

    /** The error with which the operation ends now, or an empty text for a success. */
    private Optional<String> outcome(View view, VolumeSlot slot, VolumeOperation operation, Instant now) {
        Instant limit = Objects.requireNonNullElse(unplaced.remove(slot), now.plus(PLACEMENT));
        if (operation.getStep() != Step.STARTING) {
            return operation.getStep() == Step.ENDED || operation.getLeadership() == leadership ? Optional.empty()
                    : Optional.of("the cluster's leader has changed");
        }
        Task task = view.get(Table.TASKS, operation.getTaskId());
        if (task != null && TaskFacts.isRunning(task)) {
            return Optional.of("");
        }
        if (task == null || !TaskFacts.isAlive(task) || !now.isBefore(limit)
                || SlotHomes.isAway(view.get(Table.NODES, operation.getNodeId()))) {
            String why = task == null ? "" : task.getStatus().getErr();
            return Optional.of("the task has not started on " + SlotHomes.nodeName(view, operation.getNodeId())
                    + (why.isEmpty() ? "" : ": " + why));
        }
        if (task.getNodeId().isEmpty()) {
            unplaced.put(slot, limit);
        }
        return Optional.empty();
    }

    @Override
    public @Nullable Instant deadline() {
        return touched.isEmpty() && removedNodes.isEmpty()
                ? unplaced.values().stream().min(Instant::compareTo).orElse(null)
                : Instant.EPOCH;
    }
}
