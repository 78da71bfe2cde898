package io.osmia.localdata.internal;

import static io.osmia.localdata.internal.VolumeNodes.order;
import io.osmia.control.Refusal;
import io.osmia.model.TaskFacts;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeBackup;
import io.osmia.wire.osmia.VolumeOrder.Action;
import io.osmia.wire.swarmkit.Task;
import java.util.List;

/**
 * The steps of one backup.
 *
 * @param accepted whether the user vouches for the present files
 * @param duringCommand called often while the service's backup command runs
 */
record BackupRun(VolumeNodes orders, SlotVolumes begun, boolean accepted, Runnable duringCommand) {

    /** A shell without the option would exit, so a subshell tries it. */
    private static final String PIPEFAIL = "(set -o pipefail) 2>/dev/null && set -o pipefail\n";

    void run(OperationRun run) {
        View view = orders.access().view();
        VolumeSlot slot = VolumeSlot.of(begun);
        List<String> volumes = run.copyable();
        slot.refuseIf(view, volumes.isEmpty(),
                "has no volume or folder that its node can save" + (run.unsaved().isEmpty() ? "" : ": " + gap(run)));
        BackupRepository repository = BackupRepository.of(orders.access());
        // Backups of the wrong data would displace the good ones.
        slot.refuseIf(view, !begun.getLeftOnNodeId().isEmpty(), "runs without its data");
        repository.prepare();
        run.onTarget(repository.open(volumes.getFirst()));
        String command = ServiceSettings.BACKUP_COMMAND.of(slot.spec(view));
        if (command.isBlank()) {

            run.stopTask();
        } else {
            execute(run, slot, command);
        }
        volumes.forEach(volume -> run.onTarget(
                repository.save(slot.name(view), volume, begun.getOperation().getId()).setUrgent(command.isBlank())));
        run.edit(edits -> edits.resume(begun));
        complete(run, repository, volumes.size(), ServiceSettings.BACKUP_KEEP.of(slot.spec(view)));
    }

    private void execute(OperationRun run, VolumeSlot slot, String command) {
        View view = orders.access().view();
        List<Task> running =
                slot.tasks(view, task -> TaskFacts.isRunning(task) && task.getNodeId().equals(begun.getNodeId()));
        slot.refuseIf(view, running.isEmpty(), "has no running task for its backup command");
        String container = running.getFirst().getStatus().getContainer().getContainerId();
        run.check();
        orders.run(begun.getNodeId(), order(Action.EXEC, "", container, PIPEFAIL + command), () -> {
            run.check();
            duringCommand.run();
        });
    }

    private void complete(OperationRun run, BackupRepository repository, int volumes, int keep) {
        BackupHistory history = repository.history();
        VolumeBackup saved = history.all().stream()
                .filter(backup -> backup.getId().equals(begun.getOperation().getId())
                        && backup.getSnapshotsCount() == volumes)
                .findFirst().map(repository::withSizes)
                .orElseThrow(() -> Refusal.precondition(
                        "the leader does not find the node's snapshots; give all machines the same repository")
                        .exception());
        String doubt = accepted ? "" : history.doubt(saved, begun.getBeganAnew(), repository::withSizes);
        VolumeBackup made = saved.toBuilder().setSuspect(!doubt.isEmpty()).build();
        repository.markComplete(made);
        run.note(record -> record.setBackupBytes(BackupHistory.bytes(made))
                .setBackupDoubt(doubt.isEmpty() ? gap(run) : doubt)
                .setBeganAnew(record.getBeganAnew() && made.getSuspect()));
        repository.forget(history.displacedBy(made, keep));
        run.edit(edits -> edits.end(begun, ""));
    }

    private static String gap(OperationRun run) {
        return run.unsaved().isEmpty() ? ""
                : "a link or a mount point is not saved, so bind a plain folder in place of "
                        + String.join(", ", run.unsaved());
    }
}
