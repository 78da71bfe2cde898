package io.osmia.localvolumes.internal;

import io.osmia.control.Refusal;
import io.osmia.model.TaskFacts;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeBackup;
import io.osmia.wire.osmia.VolumeOrder.Action;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The steps of the backup of one slot, in their order. */
final class BackupRun {

    /** Turns pipefail on if the shell has it. A shell without it would exit, so a subshell tries it first. */
    private static final String PIPEFAIL = "(set -o pipefail) 2>/dev/null && set -o pipefail\n";

    private final VolumeNodes orders;
    private final OperationRun run;
    private final SlotVolumes begun;
    private final VolumeSlot slot;
    private final ServiceSpec spec;
    private final BackupRepository repository;
    private final List<String> volumes = new ArrayList<>();

    BackupRun(VolumeNodes orders, OperationRun run) {
        this.orders = orders;
        this.run = run;
        this.begun = run.begun();
        this.slot = VolumeSlot.of(begun);
        this.spec = slot.spec(orders.access().view());
        this.repository = orders.repository();
    }

    OperationRun run() {
        return run;
    }

    void prepare() {
        View view = orders.access().view();
        // Backups of the wrong data would displace the good ones.
        slot.refuseIf(view, !begun.getLeftOnNodeId().isEmpty(), "runs without its data");
        slot.refuseIf(view, Set.copyOf(begun.getOperation().getHomeNodeIdsList()).size() > 1,
                "has its volumes on several nodes; move them together first");
        volumes.addAll(run.copyable());
        slot.refuseIf(view, volumes.isEmpty(),
                "has no volume or folder that its node can save" + (gap().isEmpty() ? "" : ": " + gap()));
        repository.prepare();
        run.onSource(repository.open(volumes.getFirst()));
    }

    boolean stopsTask() {
        return ServiceSettings.BACKUP_COMMAND.of(spec).isBlank();
    }

    /** @param duringCommand called often while the service's backup command runs */
    void dump(Runnable duringCommand) {
        if (stopsTask()) {
            return;
        }
        View view = orders.access().view();
        List<Task> running =
                slot.tasks(view, task -> TaskFacts.isRunning(task) && task.getNodeId().equals(begun.getNodeId()));
        slot.refuseIf(view, running.isEmpty(), "has no running task for its backup command");
        String container = running.getFirst().getStatus().getContainer().getContainerId();
        run.check();
        orders.run(begun.getNodeId(),
                VolumeNodes.order(Action.EXEC, "", container, PIPEFAIL + ServiceSettings.BACKUP_COMMAND.of(spec))
                        .setEngine(run.engineOf(volumes.getLast())),
                () -> {
                    run.check();
                    duringCommand.run();
                });
    }

    /** @param urgent whether some task is stopped meanwhile */
    void save(boolean urgent) {
        String name = slot.name(orders.access().view());
        volumes.forEach(
                volume -> run.onSource(repository.save(name, volume, begun.getOperation().getId()).setUrgent(urgent)));
    }

    /** @param accepted whether the user vouches for the present files */
    void complete(boolean accepted) {
        BackupHistory history = repository.history();
        VolumeBackup saved = history.all().stream()
                .filter(backup -> backup.getId().equals(begun.getOperation().getId())
                        && backup.getSnapshotsCount() == volumes.size())
                .findFirst().map(repository::withSizes)
                .orElseThrow(() -> Refusal.precondition(
                        "the leader does not find the node's snapshots; give all machines the same repository")
                        .exception());
        String doubt = accepted ? "" : history.doubt(saved, begun.getBeganAnew(), repository::withSizes);
        VolumeBackup made = saved.toBuilder().setSuspect(!doubt.isEmpty()).build();
        repository.markComplete(made);
        run.note(record -> record.setBackupBytes(BackupHistory.bytes(made))
                .setBackupDoubt(doubt.isEmpty() ? gap() : doubt)
                .setBeganAnew(record.getBeganAnew() && made.getSuspect()));
        repository.forget(history.displacedBy(made, ServiceSettings.BACKUP_KEEP.of(spec)));
    }

    private String gap() {
        return run.unsaved().isEmpty() ? ""
                : "its node saves no link or mount point, so bind a plain folder in place of "
                        + String.join(", ", run.unsaved());
    }
}
