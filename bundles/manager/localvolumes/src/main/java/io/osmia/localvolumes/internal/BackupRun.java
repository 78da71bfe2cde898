package io.osmia.localvolumes.internal;

import com.google.common.collect.Maps;
import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeBackup;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrder.Action;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import static io.osmia.localvolumes.internal.VolumeNodes.order;

/** The work of the nodes for one backup. A {@link BackupSteps} calls the steps. */
final class BackupRun {

    /** Turns pipefail on if the shell has it. A shell without it would exit, so a subshell tries it first. */
    private static final String PIPEFAIL = "(set -o pipefail) 2>/dev/null && set -o pipefail\n";

    private final VolumeNodes orders;
    private final BackupGroup group;
    private final List<OperationRun> runs;
    private final BackupRepository repository;
    private final String id;
    /** Each volume, with the first slot that has it. */
    private final SequencedMap<String, OperationRun> volumes = new LinkedHashMap<>();
    private final List<OperationRun> stopped = new ArrayList<>();
    /** The volumes that a program has written although their tasks were paused or stopped. */
    private final List<String> withOtherWriter = new ArrayList<>();

    /** Why the writers cannot be paused; empty if they can. */
    private String obstacle = "";
    private boolean hasCopy;
    private long pauseMillis;

    BackupRun(VolumeNodes orders, BackupGroup group, List<OperationRun> all) {
        this.orders = orders;
        this.group = group;
        this.runs = all.stream().filter(run -> group.slots().contains(run.begun())).toList();
        this.repository = orders.repository();
        this.id = group.operation().getId();
    }

    BackupGroup group() {
        return group;
    }

    List<OperationRun> runs() {
        return runs;
    }

    private View view() {
        return orders.access().view();
    }

    void prepare() {
        for (OperationRun run : runs) {
            VolumeSlot slot = VolumeSlot.of(run.begun());
            // Backups of the wrong data would displace the good ones.
            slot.refuseIf(view(), !run.begun().getLeftOnNodeId().isEmpty(), "runs without its data");
            slot.refuseIf(view(), Set.copyOf(run.begun().getOperation().getHomeNodeIdsList()).size() > 1,
                    "has its volumes on several nodes; move them together first");
            List<String> own = run.copyable();
            slot.refuseIf(view(), own.isEmpty(),
                    "has no volume or folder that its node can back up" + (gap(run).isEmpty() ? "" : ": " + gap(run)));
            own.forEach(volume -> volumes.putIfAbsent(volume, run));
        }
        repository.prepare();
        volumes.firstEntry().getValue().onSource(repository.open(volumes.firstEntry().getKey()));
    }

    /** @param duringCommand called often while a backup command runs */
    void dump(Runnable duringCommand) {
        volumes.forEach((volume, run) -> {
            if (group.withoutDump(view()).contains(run.begun())) {
                saveRedis(volume, run, duringCommand);
            }
        });
        for (OperationRun run : runs) {
            VolumeSlot slot = VolumeSlot.of(run.begun());
            String command = ServiceSettings.BACKUP_COMMAND.of(slot.spec(view()));
            if (command.isBlank()) {
                continue;
            }
            List<Task> running =
                    slot.tasks(view(), task -> TaskFacts.isRunning(task) && task.getNodeId().equals(group.nodeId()));
            slot.refuseIf(view(), running.isEmpty(), "has no running task for its backup command");
            String container = running.getFirst().getStatus().getContainer().getContainerId();
            exec(order(Action.EXEC, "", container, PIPEFAIL + command)
                    .setEngine(run.engineOf(run.begun().getVolumesList().getLast())), run, duringCommand);
        }
    }

    /** A Redis that cannot be made to save is stopped, which does. */
    private void saveRedis(String volume, OperationRun run, Runnable duringCommand) {
        String port = unlessRefused(() -> run.onSource(order(Action.FIND_REDIS, volume))).orElse("");
        if (port.isEmpty()) {
            return;
        }
        for (Task writer : group.writers(view())) {
            if (TaskFacts.isRunning(writer) && NamedVolumes.written(writer).contains(volume)
                    && attemptSave(RedisSave.order(writer, port).setEngine(run.engineOf(volume)), run, duringCommand)) {
                return;
            }
        }
        giveUpPause(RedisSave.FAILED);
    }

    private boolean attemptSave(VolumeOrder.Builder save, OperationRun run, Runnable duringCommand) {
        try {
            exec(save, run, duringCommand);
            return true;
        } catch (RefusedException e) {
            run.check();
            return false;
        }
    }

    private void exec(VolumeOrder.Builder command, OperationRun run, Runnable duringCommand) {
        run.check();
        orders.run(group.nodeId(), command, () -> {
            run.check();
            duringCommand.run();
        });
    }

    /** Gives the pause up if the node refuses a step towards it. */
    private Optional<String> unlessRefused(Supplier<String> step) {
        try {
            return canPause() ? Optional.of(step.get()) : Optional.empty();
        } catch (RefusedException e) {
            if (VolumeNodes.isOutage(e)) {
                throw e;
            }
            giveUpPause(e.refusal().text());
            return Optional.empty();
        }
    }

    boolean canPause() {
        return obstacle.isEmpty();
    }

    /** Has the node copy the volumes beside them, while the writers run. */
    void copyLive() {
        String[] writers = group.writers(view()).stream().map(Task::getId).toArray(String[]::new);
        hasCopy = true;
        volumes.forEach((volume,
                run) -> unlessRefused(() -> run.onSource(order(Action.MIRROR, volume, writers).setOperationId(id))));
    }

    /** The orders that complete the copies during the pause. */
    List<VolumeOrder.Builder> lastPasses() {
        return volumes.entrySet().stream().map(volume -> order(Action.MIRROR_REST, volume.getKey()).setOperationId(id)
                .setEngine(volume.getValue().engineOf(volume.getKey()))).toList();
    }

    void paused(long millis) {
        pauseMillis = millis;
    }

    void giveUpPause(String why) {
        runs.forEach(OperationRun::check);
        obstacle = why;
        deleteCopy();
    }

    /** Whether the writers without a backup command have yet to be stopped. */
    boolean needsStop() {
        return !canPause() && stopped.isEmpty() && !group.withoutDump(view()).isEmpty();
    }

    /** Returns the veto of the gate. */
    Optional<String> requestStop() {
        Optional<String> veto = orders.access().write(tx -> group.stop(tx, obstacle));
        if (veto.isEmpty()) {
            runs.stream()
                    .filter(run -> VolumeSlot.of(run.begun()).stored(view()).getOperation().getStep() == Step.STOPPED)
                    .forEach(stopped::add);
        }
        return veto;
    }

    void awaitStop() {
        stopped.forEach(OperationRun::awaitStop);
    }

    private boolean isAtRest(String volume) {
        return stopped.stream().anyMatch(run -> run.begun().getVolumesList().contains(volume));
    }

    /** Uploads the volumes of the stopped slots, and lets those start. */
    void saveStopped() {
        volumes.forEach((volume, run) -> {
            if (isAtRest(volume)) {
                upload(run, save(volume, true).setUrgent(true));
            }
        });
        stopped.forEach(run -> run.edit(edits -> edits.resume(run.begun())));
    }

    /** Uploads the other volumes: their copies, or else their files as they change. */
    void saveRunning() {
        volumes.forEach((volume, run) -> {
            if (!isAtRest(volume)) {
                upload(run, save(volume, canPause()).setOperationId(canPause() ? id : ""));
            }
        });
        deleteCopy();
    }

    private void upload(OperationRun run, VolumeOrder.Builder save) {
        if (!run.onSource(save).isEmpty()) {
            withOtherWriter.add(save.getVolume());
        }
    }

    private VolumeOrder.Builder save(String volume, boolean consistent) {
        return repository.save(VolumeSlot.of(group.slots().getFirst()).name(view()), volume, id, consistent);
    }

    void deleteCopy() {
        if (hasCopy) {
            hasCopy = false;
            volumes.forEach((volume, run) -> run
                    .attempt(order(Action.CLEAN, volume).setOperationId(id).setEngine(run.engineOf(volume))));
        }
    }

    /** @param accepted whether the user vouches for the present files */
    void complete(boolean accepted) {
        runs.forEach(OperationRun::check);
        BackupHistory history = repository.history();
        VolumeBackup saved = history.all().stream()
                .filter(backup -> backup.getId().equals(id) && backup.getSnapshotsCount() == volumes.size())
                .findFirst().map(repository::withSizes)
                .orElseThrow(() -> Refusal.precondition(
                        "the leader does not find the node's snapshots; give all machines the same repository")
                        .exception())
                .toBuilder().clearSlots()
                .addAllSlots(group.slots().stream().map(slot -> VolumeSlot.of(slot).name(view())).toList()).build();
        String doubt = accepted ? ""
                : history.doubt(saved, group.slots().stream().anyMatch(SlotVolumes::getBeganAnew),
                        repository::withSizes);
        VolumeBackup made = saved.toBuilder().setSuspect(!doubt.isEmpty())
                .putAllConsistent(Maps.toMap(withOtherWriter, _ -> false)).build();
        repository.markComplete(made, orders.access().clock().now());
        runs.forEach(run -> run.note(record -> note(record, made, doubt.isEmpty() ? gap(run) : doubt)));
        repository.forget(history.displacedBy(made, name -> keep(name, made)));
        runs.forEach(run -> run.edit(edits -> edits.end(run.begun(), "")));
    }

    private void note(SlotVolumes.Builder record, VolumeBackup made, String doubt) {
        List<String> own = record.getOperation().getVolumesList();
        record.setBackupBytes(own.stream().mapToLong(volume -> made.getBytesOrDefault(volume, 0)).sum())
                .setBackupDoubt(doubt)
                .setBeganAnew(record.getBeganAnew() && made.getSuspect())
                .setBackupStoppedFor(own.stream().anyMatch(this::isAtRest) ? obstacle : "");
        record.getOperationBuilder().setBackupId(id).setPauseMillis(canPause() ? pauseMillis : 0).setUnpaused(obstacle)
                .addAllInconsistentVolumes(
                        own.stream().filter(volume -> !made.getConsistentOrDefault(volume, true)).toList());
    }

    /** How many backups the slot keeps; 0 if it is gone. */
    private int keep(String name, VolumeBackup made) {
        return VolumeSlot.named(view(), name)
                .filter(slot -> made.getSlotsList().contains(name)
                        || !slot.tasks(view(), TaskFacts::isWanted).isEmpty())
                .map(slot -> ServiceSettings.BACKUP_KEEP.of(slot.spec(view()))).orElse(0);
    }

    private String gap(OperationRun run) {
        if (!withOtherWriter.isEmpty()) {
            return "a program that was not paused wrote to " + NamedVolumes.text(withOtherWriter)
                    + " during the backup, so the files may be inconsistent; run that program as a service";
        }
        return run.unsaved().isEmpty() ? ""
                : "symbolic links and mount points cannot be backed up, so mount a plain folder in place of "
                        + String.join(", ", run.unsaved());
    }
}
