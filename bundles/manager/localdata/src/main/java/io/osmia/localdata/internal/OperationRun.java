package io.osmia.localdata.internal;

import static io.osmia.localdata.internal.VolumeNodes.order;
import io.osmia.control.RefusedException;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.FeatureLevel;
import io.osmia.model.Rejections;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.HeldVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeBackup;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrder.Action;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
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
    private final List<String> volumes;

    /** The volumes with incoming files on the target, and whether their present files may be replaced. */
    private final Map<String, Boolean> prepared = new TreeMap<>();

    private boolean keepsReplaced;

    OperationRun(VolumeNodes orders, SlotVolumes begun) {
        this.orders = orders;
        this.access = orders.access();
        this.begun = begun;
        this.slot = VolumeSlot.of(begun);
        this.target = begun.getOperation().getNodeId();
        this.volumes = begun.getVolumesList();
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
        prepare(volumes, overwrite, sizeOn(source));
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

    private boolean isOld(String nodeId) {
        return access.view().get(Table.NODES, nodeId) instanceof Node node
                && FeatureLevel.isBelow(node, MEASURING_LEVEL);
    }

    /** 0 for a node that is too old to tell. */
    private long sizeOn(String nodeId) {
        return isOld(nodeId) ? 0
                : volumes.stream()
                        .mapToLong(volume -> Long
                                .parseLong(orders.run(nodeId, order(Action.MEASURE, volume), this::check)))
                        .sum();
    }

    /** A volume that was added after the backup keeps the files that it has on the target. */
    void restore(VolumeBackup backup, BackupRepository repository, boolean overwrite) {
        List<String> saved = volumes.stream().filter(backup::containsSnapshots).toList();
        prepare(saved, overwrite, saved.stream().mapToLong(repository.withSizes(backup)::getBytesOrThrow).sum());
        saved.forEach(
                volume -> onTarget(repository.withRestic(incoming(Action.RESTORE, volume))
                        .addArguments(backup.getSnapshotsOrThrow(volume))));
        stopTask();
        commit();
        note(record -> record.setBeganAnew(backup.getSuspect()));
    }

    private void prepare(List<String> names, boolean overwrite, long bytes) {
        Task task = slot.sample(access.view());
        for (String volume : names) {
            boolean replace = overwrite || HeldVolumes.isOutdated(access.view(), target, volume);
            VolumeOrder.Builder order = incoming(Action.PREPARE, volume).setOverwrite(replace).setBytes(bytes);
            NamedVolumes.mounts(task).stream().filter(mount -> mount.getSource().equals(volume))
                    .forEach(mount -> order.putAllLabels(mount.getVolumeOptions().getLabelsMap()));
            boolean empty = Boolean.parseBoolean(onTarget(order));
            prepared.put(volume, replace);
            keepsReplaced |= overwrite && !empty && !isOld(target);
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
        edit(edits -> edits.stop(begun, access.ids()));
        while (!slot.isStopped(access.view())) {
            check();
            slot.tasks(access.view(), Rejections::isOnNode).forEach(task -> orders.requireUp(task.getNodeId()));
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private void commit() {
        if (keepsReplaced && !begun.getReplacedOnNodeIdsList().contains(target)) {
            note(record -> record.addReplacedOnNodeIds(target));
        }
        prepared.forEach(
                (volume, replace) -> onTarget(
                        incoming(Action.COMMIT, volume).setOverwrite(replace).setUnused(true).setKeep(keepsReplaced)));
        edit(edits -> edits.arrive(begun));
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
