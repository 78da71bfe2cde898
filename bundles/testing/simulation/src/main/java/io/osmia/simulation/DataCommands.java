package io.osmia.simulation;

import io.osmia.localdata.internal.DataGroup;
import io.osmia.localdata.internal.SlotEdits;
import io.osmia.localdata.internal.SlotRelease;
import io.osmia.localdata.internal.VolumeSlot;
import io.osmia.model.Rejections;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.By;
import io.osmia.store.DataSlots;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOperation.Step;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** The commands of {@code osmia volume}, with the work of the nodes. Moves, backups and restores break off at any step. */
final class DataCommands {

    private final SimulatedCluster cluster;
    private final Users users;
    private final WriteOracle oracle;

    /** The files of the last backup, by slot and volume. */
    private final Map<List<String>, Set<String>> backups = new HashMap<>();

    DataCommands(SimulatedCluster cluster, Users users) {
        this.cluster = cluster;
        this.users = users;
        this.oracle = cluster.rules().data.oracle;
    }

    /** Such as {@code move db.1 b}. */
    void run(String line) {
        cluster.history().add("volume %s", line);
        List<String> words = List.of(line.split(" "));
        String[] name = words.get(1).split("\\.", 2);
        VolumeSlot slot = new VolumeSlot(cluster.view().find(Table.SERVICES, By.name(name[0])).getFirst().getId(),
                Long.parseLong(name[1]));
        String node = words.size() > 2 ? words.get(2) : "";
        switch (words.getFirst()) {
            case "release" -> release(slot, node);
            case "return" -> goBack(slot);
            case "backup" -> begin(slot, Kind.BACKUP, slot.read(cluster.view()).getNodeId());
            default -> begin(slot, Kind.valueOf(words.getFirst().toUpperCase(Locale.ROOT)), node);
        }
    }

    Optional<Agent> machine(String id) {
        return cluster.agents().stream().filter(agent -> agent.id().equals(id)).findFirst();
    }

    private void release(VolumeSlot slot, String node) {
        String before = slot.read(cluster.view()).getNodeId();
        SlotVolumes answer = write(
                tx -> node.isEmpty() ? new SlotRelease(tx, slot).release() : new SlotRelease(tx, slot).release(node));
        for (String volume : answer.getVolumesList()) {
            boolean usedElsewhere = cluster.view().find(Table.TASKS, By.ALL).stream()
                    .anyMatch(task -> Rejections.isOnNode(task) && !task.getNodeId().equals(before)
                            && Disk.names(task).contains(volume));
            if (!answer.getNodeId().equals(before) || usedElsewhere || answer.getVolumesCount() > 1) {
                oracle.part(volume);
            }
            machine(answer.getNodeId()).ifPresentOrElse(chosen -> oracle.chose(cluster, name(answer), volume, chosen),
                    () -> oracle.released(cluster, name(answer), volume));
        }
    }

    /** The other users return with all their volumes. */
    private void goBack(VolumeSlot slot) {
        SlotVolumes present = slot.read(cluster.view());
        if (present.getOperation().getStep() != Step.ENDED) {
            write(tx -> new SlotEdits(tx, slot).end(present, "it was cancelled"));
        } else if (machine(SlotRelease.wayBack(cluster.view(), slot)).orElse(null) instanceof Agent former) {
            write(tx -> new SlotRelease(tx, slot).goBack());
            SortedSet<String> volumes = new TreeSet<>(present.getVolumesList());
            cluster.view().find(Table.SERVICES, By.ALL).stream()
                    .map(service -> VolumeWriters.written(service.getSpec().getTask().getContainer(), true))
                    .filter(names -> !Collections.disjoint(names, present.getVolumesList())).forEach(volumes::addAll);
            volumes.forEach(volume -> oracle.chose(cluster, name(present), volume, former));
        }
    }

    private void begin(VolumeSlot slot, Kind kind, String target) {
        later(slot, write(tx -> new SlotEdits(tx, slot).begin(VolumeOperation.newBuilder().setId(cluster.ids().next())
                .setKind(kind).setNodeId(target).setLeadership(cluster.term()))));
    }

    /** The next step, unless the operation has lost its leader. */
    private void later(VolumeSlot slot, SlotVolumes begun) {
        cluster.after(cluster.chance().millis(0, 2_000), () -> {
            if (cluster.leader() != null && cluster.term() == begun.getOperation().getLeadership()) {
                users.attempt(() -> advance(slot, begun))
                        .ifPresent(refusal -> write(tx -> new SlotEdits(tx, slot).end(begun, refusal)));
            }
        });
    }

    private void advance(VolumeSlot slot, SlotVolumes begun) {
        VolumeOperation operation = begun.getOperation();
        SlotEdits.requireUnderWay(cluster.view(), begun);
        if (cluster.messageIsLost() || !canCopy(operation)) {
            write(tx -> new SlotEdits(tx, slot).end(begun, "the copy has failed"));
        } else if (operation.getStep() == Step.COPYING) {
            later(slot, write(tx -> new SlotEdits(tx, slot).stop(begun)));
        } else if (!DataGroup.of(cluster.view(), begun).tasksAgainst(operation.getKind()).isEmpty()) {
            later(slot, begun);
        } else {
            write(tx -> {
                SlotEdits edits = new SlotEdits(tx, slot);
                if (operation.getKind() == Kind.BACKUP) {
                    return edits.end(begun, "");
                }
                edits.requireStopped(begun);
                return edits.arrive(begun, operation.getVolumesList());
            });
            operation.getVolumesList().forEach(volume -> copy(begun, volume));
        }
    }

    /** As the nodes check it, with --overwrite. */
    private boolean canCopy(VolumeOperation operation) {
        return machine(operation.getNodeId()).filter(Agent::isReachable).isPresent()
                && (operation.getKind() == Kind.RESTORE
                        || machine(operation.getSourceNodeId()).filter(Agent::isReachable)
                                .filter(source -> source.disk.files.keySet().containsAll(operation.getVolumesList()))
                                .isPresent());
    }

    private void copy(SlotVolumes begun, String volume) {
        VolumeOperation operation = begun.getOperation();
        Agent target = cluster.agent(operation.getNodeId());
        List<String> key = List.of(name(begun), volume);
        switch (operation.getKind()) {
            case BACKUP -> backups.put(key, Set.copyOf(cluster.agent(operation.getSourceNodeId()).disk.volume(volume)));
            case MOVE -> {
                Disk source = cluster.agent(operation.getSourceNodeId()).disk;
                target.disk.replace(volume, source.volume(volume));
                oracle.overwritten(target, volume);
                target.disk.copy(source, volume);
            }
            default -> {
                target.disk.replace(volume, backups.getOrDefault(key, Set.of("an early backup")));
                oracle.chose(cluster, name(begun), volume, target);
            }
        }
    }

    private String name(SlotVolumes slot) {
        return DataSlots.name(cluster.view(), slot.getServiceId(), slot.getSlot());
    }

    private SlotVolumes write(Function<Tx, SlotVolumes> change) {
        SlotVolumes slot = cluster.store().update(cluster.term(), change::apply);
        machine(slot.getNodeId()).ifPresent(machine -> machine.disk.reported.clear());
        cluster.history().add("  %s at %s: %s", name(slot), slot.getNodeId(), slot.getOperation().getStep());
        return slot;
    }
}
