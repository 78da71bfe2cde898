package io.osmia.localvolumes.internal;

import io.osmia.availability.StopGate;
import io.osmia.control.Refusal;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The slots of a run that share volumes. They get one backup, which has each volume once (rule 4.9.22). */
public record BackupGroup(List<SlotVolumes> slots) {

    public static List<BackupGroup> of(View view, List<SlotVolumes> run) {
        List<BackupGroup> groups = new ArrayList<>();
        for (SlotVolumes slot : run) {
            List<BackupGroup> sharing = groups.stream().filter(group -> group.sharesWith(view, slot)).toList();
            groups.removeAll(sharing);
            groups.add(new BackupGroup(run.stream()
                    .filter(one -> one.equals(slot) || sharing.stream().anyMatch(group -> group.slots.contains(one)))
                    .toList()));
        }
        groups.sort(Comparator.comparingInt(group -> run.indexOf(group.slots.getFirst())));
        return groups;
    }

    /** Divides a run into the groups that pause one after the other. A turn has at most one member of each service. */
    public static List<List<BackupGroup>> turns(View view, List<SlotVolumes> run) {
        List<List<BackupGroup>> turns = new ArrayList<>();
        Map<String, Integer> nextTurn = new HashMap<>();
        for (BackupGroup group : of(view, run)) {
            List<String> services = group.members(view).stream().map(Task::getServiceId).toList();
            int turn = services.stream().mapToInt(service -> nextTurn.getOrDefault(service, 0)).max().orElse(0);
            if (turn == turns.size()) {
                turns.add(new ArrayList<>());
            }
            turns.get(turn).add(group);
            services.forEach(service -> nextTurn.put(service, turn + 1));
        }
        return turns;
    }

    boolean sharesWith(View view, SlotVolumes other) {
        List<Copy> copies = VolumeSlot.of(other).homes(view, other.getVolumesList());
        return slots.stream().anyMatch(
                slot -> !Collections.disjoint(copies, VolumeSlot.of(slot).homes(view, slot.getVolumesList())));
    }

    VolumeOperation operation() {
        return slots.getFirst().getOperation();
    }

    String nodeId() {
        return slots.getFirst().getNodeId();
    }

    /** The tasks that write its volumes, or a folder above or below them, including the ended ones. */
    public List<Task> writers(View view) {
        List<String> names = slots.stream().flatMap(slot -> slot.getVolumesList().stream()).toList();
        return nodeId().isEmpty() ? List.of()
                : view.find(Table.TASKS, By.node(nodeId())).stream()
                        .filter(task -> NamedVolumes.written(task).stream()
                                .anyMatch(written -> overlaps(written, names)))
                        .toList();
    }

    private static boolean overlaps(String name, List<String> others) {
        return others.stream().anyMatch(other -> (other + "/").startsWith(name + "/") || name.startsWith(other + "/"));
    }

    /** The writers whose pause asks the gate: their service has a limit, and replicas with other data. */
    List<Task> members(View view) {
        List<Task> writers = writers(view).stream().filter(TaskFacts::isAlive).toList();
        return operation().getAllowUnavailable() ? List.of()
                : writers.stream()
                        .filter(task -> view.get(Table.SERVICES, task.getServiceId()) instanceof Service service
                                && StopGate.limits(service.getSpec())
                                && service.getSpec().getReplicated().getReplicas() > writers.stream()
                                        .filter(other -> other.getServiceId().equals(service.getId()))
                                        .map(Task::getSlot).distinct().count())
                        .toList();
    }

    /** Why its writers may not be paused now. */
    public Optional<String> veto(View view) {
        return StopGate.veto(view, OperationStops.cause(operation()), members(view));
    }

    /** The slots without a backup command. Their writers are stopped if they cannot be paused. */
    public List<SlotVolumes> withoutDump(View view) {
        return slots.stream()
                .filter(slot -> ServiceSettings.BACKUP_COMMAND.of(VolumeSlot.of(slot).spec(view)).isBlank()).toList();
    }

    /** Why the backup cannot be made now. A dump is saved whatever the gate says. */
    public Optional<String> blockingVeto(View view) {
        return withoutDump(view).isEmpty() ? Optional.empty() : veto(view);
    }

    /** Lets the gate count the members of a turn as not ready. False if it has a veto against one of them. */
    public static boolean pause(Tx tx, List<BackupGroup> turn) {
        if (turn.stream().anyMatch(group -> group.veto(tx).isPresent())) {
            return false;
        }
        for (SlotVolumes begun : turn.stream().filter(group -> !group.members(tx).isEmpty())
                .flatMap(group -> group.slots.stream()).toList()) {
            SlotEdits.requireUnderWay(tx, begun);
            VolumeSlot.of(begun).change(tx, stored -> stored.getOperationBuilder().setPaused(true));
        }
        return true;
    }

    public BackupGroup unpause(Tx tx) {
        slots.stream().map(VolumeSlot::of).filter(slot -> slot.stored(tx).getOperation().getPaused())
                .forEach(slot -> slot.change(tx, stored -> stored.getOperationBuilder().clearPaused()));
        return this;
    }

    /** Drops an unattended backup, which stays due and does not count as an attempt. */
    public BackupGroup putOff(Tx tx) {
        slots.forEach(begun -> SlotEdits.requireUnderWay(tx, begun));
        slots.forEach(begun -> VolumeSlot.of(begun).change(tx, SlotVolumes.Builder::clearOperation));
        return this;
    }

    /**
     * Has the writers stopped that have no backup command, unless the gate has a veto.
     *
     * @param obstacle why they cannot be paused
     * @throws RefusedException if the gate would never allow it, since all replicas of a service would stop
     */
    public Optional<String> stop(Tx tx, String obstacle) {
        Optional<String> veto = SlotEdits.stop(tx, withoutDump(tx));
        if (veto.isPresent() && veto(tx).isEmpty()) {
            throw Refusal.precondition(
                    "the tasks that write the volumes cannot be paused (" + obstacle + ") or stopped (" + veto.get()
                            + "); fix what prevents the pause, or run 'osmia volume backup' with --allow-unavailable")
                    .exception();
        }
        return veto;
    }
}
