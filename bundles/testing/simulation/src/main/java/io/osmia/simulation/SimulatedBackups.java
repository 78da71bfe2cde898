package io.osmia.simulation;

import io.osmia.localvolumes.SlotBackups;
import io.osmia.localvolumes.internal.BackupQueue;
import io.osmia.localvolumes.internal.OperationStops;
import io.osmia.localvolumes.internal.VolumeSlot;
import io.osmia.store.View;
import io.osmia.volumerecords.DataSlots;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The leader's queue of scheduled backups, and the backups before a deployment. {@link DataCommands} does the work of the nodes. */
final class SimulatedBackups implements SlotBackups {
    private final SimulatedCluster cluster;
    private final Users users;
    private final DataCommands commands;
    private BackupQueue queue;
    private long term;
    private long reviewed;
    private final List<VolumeSlot> running = new ArrayList<>();

    SimulatedBackups(SimulatedCluster cluster, Users users) {
        this.cluster = cluster;
        this.users = users;
        this.commands = new DataCommands(cluster, users);
        this.queue = new BackupQueue(cluster.clock());
    }

    void tick() {
        if (cluster.leader() == null) {
            return;
        }
        if (term != cluster.term()) {
            term = cluster.term();
            queue = new BackupQueue(cluster.clock());
            running.clear();
            reviewed = 0;
        }
        View view = cluster.view();
        if (reviewed != view.version()) {
            reviewed = view.version();
            queue.review(view, DataSlots.all(view).stream().map(VolumeSlot::of).toList());
        }
        if (running.stream().allMatch(slot -> slot.read(view).getOperation().getStep() == VolumeOperation.Step.ENDED)) {
            running.forEach(queue::ended);
            running.clear();
        }
        List<VolumeSlot> due = queue.take(cluster::view);
        if (!due.isEmpty()) {
            running.addAll(due);
            users.attempt(() -> commands.backUp(due));
        }
    }

    @Override
    public List<SlotVolumes> slots(String serviceId) {
        return List.copyOf(DataSlots.ofService(cluster.view(), serviceId));
    }

    @Override
    public Optional<String> veto(SlotVolumes slot) {
        return new OperationStops(cluster.view()).vetoOfUnattendedBackup(VolumeSlot.of(slot));
    }

    @Override
    public void begin(SlotVolumes slot) {
        commands.run("backup " + DataSlots.name(cluster.view(), slot.getServiceId(), slot.getSlot()) + " unattended");
    }
}
