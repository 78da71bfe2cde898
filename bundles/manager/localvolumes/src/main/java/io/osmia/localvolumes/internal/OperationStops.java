package io.osmia.localvolumes.internal;

import io.osmia.availability.StopGate;
import io.osmia.control.Refusal;
import io.osmia.model.StopCause;
import io.osmia.model.TaskFacts;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Which tasks the moves, backups and restores of slots stop, for which cause, and in which turns (rule 4.9.16). */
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
        SlotVolumes planned =
                slot.read(view).toBuilder().setOperation(VolumeOperation.newBuilder().setKind(Kind.BACKUP)).build();
        return StopGate.veto(view, StopCause.UNATTENDED_BACKUP, tasks(List.of(planned)));
    }

    /** Refuses a command whose run would have to wait from its start. */
    public void admit(List<SlotVolumes> run) {
        VolumeOperation operation = run.getFirst().getOperation();
        if (!operation.getUnattended() && isLimited(operation)) {
            turns(run).forEach(
                    turn -> StopGate.veto(view, cause(operation), tasks(turn)).ifPresent(OperationStops::refuse));
        }
    }

    static void refuse(String veto) {
        throw Refusal.precondition(veto + "; try again later, or give --allow-unavailable").exception();
    }

    /** Divides a run into groups that stop one after the other. A group has at most one slot of each service with a limit. */
    public List<List<SlotVolumes>> turns(List<SlotVolumes> run) {
        List<List<SlotVolumes>> turns = new ArrayList<>();
        Map<String, Integer> nextTurn = new HashMap<>();
        for (SlotVolumes begun : run) {
            List<String> limited = limitedServices(begun);
            int turn = limited.stream().mapToInt(service -> nextTurn.getOrDefault(service, 0)).max().orElse(0);
            if (turn == turns.size()) {
                turns.add(new ArrayList<>());
            }
            turns.get(turn).add(begun);
            limited.forEach(service -> nextTurn.put(service, turn + 1));
        }
        return turns;
    }

    private List<String> limitedServices(SlotVolumes begun) {
        if (!isLimited(begun.getOperation()) || isDump(begun)) {
            return List.of();
        }
        return Stream.concat(Stream.of(begun.getServiceId()), stoppedBy(begun).map(Task::getServiceId))
                .filter(id -> view.get(Table.SERVICES, id) instanceof Service service
                        && StopGate.limits(service.getSpec()))
                .toList();
    }

    private static boolean isLimited(VolumeOperation operation) {
        return !operation.getAllowUnavailable() && cause(operation).limit() != StopCause.Limit.NONE;
    }

    /** A backup command runs beside the task. */
    private boolean isDump(SlotVolumes begun) {
        return begun.getOperation().getKind() == Kind.BACKUP
                && !ServiceSettings.BACKUP_COMMAND.of(VolumeSlot.of(begun).spec(view)).isBlank();
    }

    List<Task> tasks(List<SlotVolumes> together) {
        return together.stream().filter(begun -> !isDump(begun)).flatMap(this::stoppedBy).toList();
    }

    /** The slot's tasks, and those of all others that use its data. */
    Stream<Task> stoppedBy(SlotVolumes begun) {
        return Stream.concat(DataGroup.of(view, begun).tasksAgainst(begun.getOperation().getKind()).stream(),
                VolumeSlot.of(begun).tasks(view, TaskFacts::isAlive).stream());
    }
}
