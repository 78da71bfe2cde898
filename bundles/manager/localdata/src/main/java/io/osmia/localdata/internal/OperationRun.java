package io.osmia.localdata.internal;

import static io.osmia.localdata.internal.VolumeNodes.order;
import io.osmia.control.RefusedException;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.FeatureLevel;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.DataRecords;
import io.osmia.store.HeldVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeBackup;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrder.Action;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out one move, backup or restore, on a thread of its own. A failure at any step ends it with {@link SlotEdits#end}. */
final class OperationRun {

    private static final Logger LOG = LoggerFactory.getLogger(OperationRun.class);

    /** The second pass takes the changes made during the long first one. */
    private static final int LIVE_PASSES = 2;

    /** From this feature level on, nodes measure volumes and keep replaced files. */
    private static final int MEASURING_LEVEL = 5;

    private static final Duration POLL = Duration.ofMillis(20);

    private final VolumeNodes orders;
    private final StoreAccess access;
    private final SlotVolumes begun;
    private final VolumeSlot slot;
    private final String target;

    /** The volumes with incoming files on the target, and whether their present files may be replaced. */
    private final Map<String, Boolean> prepared = new TreeMap<>();

    private final List<String> unsaved = new ArrayList<>();
    private boolean keepsReplaced;

    OperationRun(VolumeNodes orders, SlotVolumes begun) {
        this.orders = orders;
        this.access = orders.access();
        this.begun = begun;
        this.slot = VolumeSlot.of(begun);
        this.target = begun.getOperation().getNodeId();

    }

    void run(Consumer<OperationRun> steps) {
        try {
            steps.accept(this);
        } catch (RuntimeException e) {
            String error = Objects.requireNonNullElse(e.getMessage(), e.toString());
            LOG.warn("{} of the volumes of {} has failed: {}", begun.getOperation().getKind(), slot.name(access.view()),
                    error);
            fail(error);
        }
        prepared.keySet().forEach(volume -> attempt(incoming(Action.CLEAN, volume)));
    }

    /** The task may be stopped, so this is repeated until it is stored or the leadership ends. */
    private void fail(String error) {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                edit(edits -> edits.end(begun, error));
                return;
            } catch (StoreException e) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    void move(boolean overwrite) {
        String source = begun.getNodeId();
        List<String> volumes = copyable();
        for (String name : begun.getOperation().getVolumesList()) {
            slot.refuseIf(access.view(),
                    NamedVolumes.isFolder(name) && !isInside(name, volumes)
                            && onTarget(order(Action.PROBE, name)).isEmpty()
                            && !volumes.contains(name),
                    "binds " + name + ", which is not copied; put it on the target first");
        }
        prepare(volumes, overwrite, sizeOn(source, volumes));
        for (int pass = 0; pass < LIVE_PASSES; pass++) {
            for (String volume : volumes) {
                String since = orders.run(source, order(Action.FLUSH, volume), this::check);
                orders.copy(source, order(Action.SEND, volume), target,
                        incoming(Action.RECEIVE, volume).addArguments(since), this::check);
            }
        }
        stopTask();
        volumes.forEach(volume -> orders.copy(source, order(Action.SEND, volume).setUnused(true), target,
                incoming(Action.RECEIVE, volume), this::check));
        commit();
    }

    /** The operation's data without single files, and without folders inside others. Backups on older nodes go on without folders. */
    List<String> copyable() {
        List<String> names = begun.getOperation().getVolumesList();
        if (!isOld(begun.getNodeId()) && DataGroup.of(access.view(), begun).tasks().noneMatch(TaskFacts::isRunning)) {
            // A move or a backup would pass lost or outdated files off as the current ones.
            orders.run(begun.getNodeId(), order(Action.PROBE, "").addAllCopies(
                    names.stream().flatMap(name -> DataRecords.current(access.view(), begun.getNodeId(), name).stream())
                            .toList()),
                    this::check);
        }
        boolean folders = begun.getOperation().getKind() != Kind.BACKUP || !isOld(target);
        return names.stream().filter(name -> !NamedVolumes.isFolder(name) || (folders && !isInside(name, names)
                && isCopyableFolder(name))).toList();
    }

    private boolean isCopyableFolder(String name) {
        String kind = orders.run(begun.getNodeId(), order(Action.PROBE, name), this::check);
        if (kind.equals("fixed") && begun.getOperation().getKind() == Kind.BACKUP) {
            unsaved.add(name);
            return false;
        }
        return !kind.equals("file");
    }

    /** The folders that {@link #copyable} has left out of a backup, since a restore could not replace them. */
    List<String> unsaved() {
        return List.copyOf(unsaved);
    }

    private static boolean isInside(String path, List<String> folders) {
        return folders.stream().anyMatch(folder -> path.startsWith(folder + "/"));
    }

    private boolean isOld(String nodeId) {
        return access.view().get(Table.NODES, nodeId) instanceof Node node
                && FeatureLevel.isBelow(node, MEASURING_LEVEL);
    }

    /** 0 for a node that is too old to tell. */
    private long sizeOn(String nodeId, List<String> volumes) {
        return isOld(nodeId) ? 0
                : volumes.stream()
                        .mapToLong(volume -> Long
                                .parseLong(orders.run(nodeId, order(Action.MEASURE, volume), this::check)))
                        .sum();
    }

    /** A volume that was added after the backup keeps the files that it has on the target. */
    void restore(VolumeBackup backup, BackupRepository repository, boolean overwrite) {
        List<String> saved = begun.getVolumesList().stream().filter(backup::containsSnapshots).toList();
        begun.getOperation().getVolumesList().forEach(name -> slot.refuseIf(access.view(),
                !saved.contains(name) && !NamedVolumes.isFolder(name)
                        && DataRecords.outdatedNodes(access.view(), name).contains(target),
                "would find an outdated copy of volume " + name
                        + " there, which the backup lacks; remove it, or choose another node"));
        requireNothingLeftBehind(saved);
        prepare(saved, overwrite, saved.stream().mapToLong(repository.withSizes(backup)::getBytesOrThrow).sum());
        saved.forEach(
                volume -> onTarget(repository.withRestic(incoming(Action.RESTORE, volume))
                        .addArguments(backup.getSnapshotsOrThrow(volume))));
        stopTask();
        commit();
        note(record -> record.setBeganAnew(backup.getSuspect()));
    }

    private void requireNothingLeftBehind(List<String> saved) {
        if (target.equals(begun.getNodeId()) || SlotEdits.isDown(access.view(), begun.getNodeId())) {
            return;
        }
        for (String name : begun.getVolumesList()) {
            slot.refuseIf(access.view(), !saved.contains(name) && !isInside(name, saved)
                    && (!NamedVolumes.isFolder(name)
                            || (!isOld(target) && onTarget(order(Action.PROBE, name)).isEmpty())),
                    "would leave " + NamedVolumes.text(List.of(name))
                            + " behind, which the backup lacks; restore it on its node, or move it first");
        }
    }

    private void prepare(List<String> names, boolean overwrite, long bytes) {
        Task task = slot.sample(access.view());
        for (String volume : names) {
            boolean replace = overwrite
                    || (!NamedVolumes.isFolder(volume) && HeldVolumes.isOutdated(access.view(), target, volume));
            VolumeOrder.Builder order = incoming(Action.PREPARE, volume).setOverwrite(replace).setBytes(bytes);
            NamedVolumes.mounts(task, false).stream().filter(mount -> mount.getSource().equals(volume))
                    .forEach(mount -> order.putAllLabels(mount.getVolumeOptions().getLabelsMap()));
            boolean empty = Boolean.parseBoolean(onTarget(order));
            prepared.put(volume, replace);
            // Even an outdated copy can be newer than a backup.
            keepsReplaced |= (overwrite || begun.getOperation().getKind() == Kind.RESTORE) && !empty && !isOld(target);
            if (empty) {
                access.write(tx -> {
                    HeldVolumes.mark(tx, target, List.of(volume), true);
                    return true;
                });
            }
        }
    }

    private VolumeOrder.Builder incoming(Action action, String volume) {
        return order(action, volume).setOperationId(begun.getOperation().getId());
    }

    /** The wait ends with the task's grace period, or when its node is down. */
    void stopTask() {
        edit(edits -> edits.stop(begun));
        while (!users().isEmpty()) {
            check();
            List<String> givenUp = slot.read(access.view()).getLostTaskIdsList();
            users().stream().filter(task -> !givenUp.contains(task.getId()))
                    .forEach(task -> orders.requireUp(task.getNodeId()));
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private List<Task> users() {
        return DataGroup.of(access.view(), begun).tasksAgainst(begun.getOperation().getKind());
    }

    private void commit() {
        if (keepsReplaced && !begun.getReplacedOnNodeIdsList().contains(target)) {
            note(record -> record.addReplacedOnNodeIds(target));
        }
        prepared.forEach(
                (volume, replace) -> onTarget(
                        incoming(Action.COMMIT, volume).setOverwrite(replace).setUnused(true).setKeep(keepsReplaced)));
        edit(edits -> edits.arrive(begun, prepared.keySet()));
    }

    String onTarget(VolumeOrder.Builder order) {
        check();
        return orders.run(target, order, this::check);
    }

    /** For a step without which the operation still succeeds. */
    private void attempt(VolumeOrder.Builder order) {
        try {
            orders.run(target, order, () -> {});
        } catch (RefusedException e) {
            LOG.info("step {} for the volumes of {} is left out: {}", order.getAction(), slot.name(access.view()),
                    e.getMessage());
        }
    }

    void check() {
        slot.refuseIf(access.view(), Thread.currentThread().isInterrupted(), "has lost the leader of its operation");
        SlotEdits.during(access.view(), begun);
    }

    void note(UnaryOperator<SlotVolumes.Builder> change) {
        access.write(tx -> SlotHomes.put(tx, change.apply(slot.require(tx).toBuilder()).build()));
    }

    void edit(Function<SlotEdits, SlotVolumes> change) {
        access.write(tx -> change.apply(new SlotEdits(tx, slot)));
    }
}
