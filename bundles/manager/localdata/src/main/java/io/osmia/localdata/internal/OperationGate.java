package io.osmia.localdata.internal;

import io.osmia.control.Refusal;
import io.osmia.data.StopGate;
import io.osmia.data.StopGate.Origin;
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

/** Asks the {@link StopGate} for moves and backups (rule 4.9.16). A restore gives the data up anyway, and does not ask. */
public record OperationGate(View view) {

    /** Why a scheduled or automatic backup of the slot may not begin now. */
    public Optional<String> vetoOfUnattendedBackup(VolumeSlot slot) {
        return veto(List.of(slot.read(view).toBuilder()
                .setOperation(VolumeOperation.newBuilder().setKind(Kind.BACKUP).setUnattended(true)).build()));
    }

    /** Why these operations of one run may not stop their tasks together now. */
    Optional<String> veto(List<SlotVolumes> together) {
        List<Task> tasks = judged(together);
        if (together.stream().noneMatch(begun -> begun.getOperation().getUnattended())) {
            return StopGate.veto(view, tasks, Origin.COMMAND);
        }
        // Replicas on one volume can only stop together, so their minimum could prevent every backup.
        List<Task> alone = tasks.stream().filter(task -> tasks.stream()
                .noneMatch(
                        other -> other.getServiceId().equals(task.getServiceId()) && other.getSlot() != task.getSlot()))
                .toList();
        return StopGate.veto(view, alone, Origin.UNATTENDED).or(() -> StopGate.veto(view, tasks, Origin.COMMAND));
    }

    /** Refuses a command whose run would have to wait from its start. Returns its warnings. */
    public List<String> admit(List<SlotVolumes> run) {
        if (run.getFirst().getOperation().getUnattended()) {
            return List.of();
        }
        return turns(run).stream().flatMap(turn -> admitStop(judged(turn)).stream()).distinct().toList();
    }

    /** Refuses a command that may not stop these tasks now. Returns the warning if only osmia.min-running is against it. */
    Optional<String> admitStop(List<Task> tasks) {
        StopGate.veto(view, tasks, Origin.COMMAND).ifPresent(veto -> {
            throw Refusal.precondition(veto + "; try again later, or give --allow-unavailable").exception();
        });
        return StopGate.veto(view, tasks, Origin.UNATTENDED)
                .map(veto -> veto + "; the command goes on, since only osmia.max-unavailable limits commands");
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
        if (!asks(begun)) {
            return List.of();
        }
        return Stream.concat(Stream.of(begun.getServiceId()), stoppedBy(begun).map(Task::getServiceId))
                .filter(id -> view.get(Table.SERVICES, id) instanceof Service service
                        && StopGate.limits(service.getSpec(), Origin.COMMAND))
                .toList();
    }

    private List<Task> judged(List<SlotVolumes> together) {
        return together.stream().filter(this::asks).flatMap(this::stoppedBy).toList();
    }

    private boolean asks(SlotVolumes begun) {
        return !begun.getOperation().getAllowUnavailable() && switch (begun.getOperation().getKind()) {
            case MOVE -> true;
            case BACKUP -> ServiceSettings.BACKUP_COMMAND.of(VolumeSlot.of(begun).spec(view)).isBlank();
            default -> false;
        };
    }

    /** The slot's tasks, and those of all others that use its data. */
    Stream<Task> stoppedBy(SlotVolumes begun) {
        return Stream.concat(DataGroup.of(view, begun).tasksAgainst(begun.getOperation().getKind()).stream(),
                VolumeSlot.of(begun).tasks(view, TaskFacts::isAlive).stream());
    }
}
