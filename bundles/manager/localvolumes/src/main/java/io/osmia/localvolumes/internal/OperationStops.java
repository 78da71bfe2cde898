package io.osmia.localvolumes.internal;

import io.osmia.availability.StopGate;
import io.osmia.control.Refusal;
import io.osmia.model.StopCause;
import io.osmia.model.TaskFacts;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which tasks the moves, backups and restores of slots stop, and for which cause (rule 4.9.16). */
public record OperationStops(View view) {
    static StopCause cause(VolumeOperation operation) {
        return switch (operation.getKind()) {
            case MOVE -> StopCause.VOLUME_MOVE;
            case BACKUP -> operation.getUnattended() ? StopCause.UNATTENDED_BACKUP : StopCause.BACKUP;
            default -> StopCause.DATA_REPLACED;
        };
    }

    /** Why a scheduled or automatic backup of the slot may not begin now. */
    public Optional<String> vetoOfUnattendedBackup(VolumeSlot slot) {
        return new BackupGroup(List.of(slot.read(view).toBuilder()
                .setOperation(VolumeOperation.newBuilder().setKind(Kind.BACKUP).setUnattended(true)).build()))
                .blockingVeto(view);
    }

    /** Refuses a command whose run would have to wait from its start. */
    public void admit(List<SlotVolumes> run) {
        VolumeOperation operation = run.getFirst().getOperation();
        if (operation.getUnattended() || operation.getAllowUnavailable()) {
            return;
        }
        if (operation.getKind() == Kind.BACKUP) {
            BackupGroup.of(view, run).forEach(group -> group.blockingVeto(view).ifPresent(OperationStops::refuse));
        } else {
            StopGate.veto(view, cause(operation), tasks(run)).ifPresent(OperationStops::refuse);
        }
    }

    static void refuse(String veto) {
        throw Refusal.precondition(veto + "; try again later, or give --allow-unavailable").exception();
    }

    List<Task> tasks(List<SlotVolumes> together) {
        return together.stream().flatMap(this::stoppedBy).toList();
    }

    /** The slot's tasks, and those of all others that use its data. */
    Stream<Task> stoppedBy(SlotVolumes begun) {
        return Stream.concat(DataGroup.of(view, begun).tasksAgainst(begun.getOperation().getKind()).stream(),
                VolumeSlot.of(begun).tasks(view, TaskFacts::isAlive).stream());
    }
}
