package io.osmia.localdata.internal;

import static io.osmia.localdata.internal.VolumeNodes.order;
import io.osmia.control.RefusedException;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.HeldVolumes;
import io.osmia.store.StoreException;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeBackup;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrder.Action;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out one move, backup or restore, on a thread of its own. A failure at any step ends it with {@link SlotEdits#end}. */
final class OperationRun {

    private static final Logger LOG = LoggerFactory.getLogger(OperationRun.class);

    /** The second pass takes the changes made during the long first one. */
    private static final int LIVE_PASSES = 2;

    private static final Duration POLL = Duration.ofMillis(20);

    private final VolumeNodes orders;
    private final StoreAccess access;
    private final SlotVolumes begun;
    private final VolumeSlot slot;
    private final String target;
    private final List<String> volumes;

    /** The volumes with incoming files on the target, and whether their present files may be replaced. */
    private final Map<String, Boolean> prepared = new TreeMap<>();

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
        prepare(overwrite);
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

    void restore(VolumeBackup backup, BackupRepository repository, boolean overwrite) {
        prepare(overwrite);
        volumes.forEach(
                volume -> onTarget(repository.withRestic(incoming(Action.RESTORE, volume))
                        .addArguments(backup.getSnapshotsOrThrow(volume))));
        stopTask();
        commit();
    }

    void backUp() {
        backUp(() -> {});
    }

    /** @param duringCommand called often while the service's backup command runs */
    void backUp(Runnable duringCommand) {
        View view = access.view();
        String name = slot.name(view);
        BackupRepository repository = BackupRepository.of(view);
        // Backups of the wrong data would displace the good ones.
        slot.refuseIf(view, !begun.getLeftOnNodeId().isEmpty(), "runs without its data");
        repository.prepare();
        onTarget(repository.open(volumes.getFirst()));
        String command = ServiceSettings.BACKUP_COMMAND.of(slot.spec(view));
        if (command.isBlank()) {
            slot.requireSoleUser(view, target, volumes);
            stopTask();
        } else {
            List<Task> running =
                    slot.tasks(access.view(), task -> TaskFacts.isRunning(task) && task.getNodeId().equals(target));
            slot.refuseIf(view, running.isEmpty(), "has no running task for its backup command");
            String container = running.getFirst().getStatus().getContainer().getContainerId();
            check();
            orders.run(target, order(Action.EXEC, "", container, command), () -> {
                check();
                duringCommand.run();
            });
        }
        volumes.forEach(volume -> onTarget(repository.save(name, volume, begun.getOperation().getId())));
        edit(edits -> edits.resume(begun));
        repository.markComplete(name, begun.getOperation().getId());
        repository.trim(name, ServiceSettings.BACKUP_KEEP.of(slot.spec(view)), begun.getOperation().getId());
        edit(edits -> edits.end(begun, ""));
    }

    private void prepare(boolean overwrite) {
        Task task = slot.sample(access.view());
        for (String volume : volumes) {
            boolean replace = overwrite || HeldVolumes.isOutdated(access.view(), target, volume);
            VolumeOrder.Builder order = incoming(Action.PREPARE, volume).setOverwrite(replace);
            NamedVolumes.mounts(task).stream().filter(mount -> mount.getSource().equals(volume))
                    .forEach(mount -> order.putAllLabels(mount.getVolumeOptions().getLabelsMap()));
            boolean empty = Boolean.parseBoolean(onTarget(order));
            prepared.put(volume, replace);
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
    private void stopTask() {
        edit(edits -> edits.stop(begun, access.ids()));
        while (!slot.isStopped(access.view())) {
            check();
            slot.tasks(access.view(), Rejections::isOnNode).forEach(task -> orders.requireUp(task.getNodeId()));
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private void commit() {
        prepared.forEach(
                (volume, replace) -> onTarget(incoming(Action.COMMIT, volume).setOverwrite(replace).setUnused(true)));
        edit(edits -> edits.arrive(begun));
    }

    private String onTarget(VolumeOrder.Builder order) {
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

    private void check() {
        slot.refuseIf(access.view(), Thread.currentThread().isInterrupted(), "has lost the leader of its operation");
        SlotEdits.during(access.view(), begun);
    }

    private void edit(Function<SlotEdits, SlotVolumes> change) {
        access.write(tx -> change.apply(new SlotEdits(tx, slot)));
    }
}
