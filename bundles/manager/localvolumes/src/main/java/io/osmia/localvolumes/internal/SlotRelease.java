package io.osmia.localvolumes.internal;

import io.osmia.model.TaskFacts;
import io.osmia.settings.ImageVolume;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.CopySlots;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataUse;
import io.osmia.volumerecords.Rejoins;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The user's choice among the copies of a slot, within one transaction. No file is deleted (rule 4.9.4). */
public record SlotRelease(Tx tx, VolumeSlot slot) {

    /** Lets the slot go on without the data that it waits for or has diverged from. */
    public SlotVolumes release() {
        slot.require(tx);
        DataUse use = slot.use(tx);
        List<Copy> homes = use.homes(tx);
        boolean waits =
                !slot.tasks(tx, task -> TaskFacts.isAlive(task) && (task.getNodeId().isEmpty() || edits().isLost(task)))
                        .isEmpty();
        boolean runs = !slot.tasks(tx, TaskFacts::isRunning).isEmpty();
        boolean diverged = !use.conflicts(tx).isEmpty();
        if (homes.isEmpty() || DataNodes.isDown(tx, homes.getFirst().nodeId())) {
            return releaseToAnyNode(use);
        }
        slot.refuseIf(tx, diverged && waits && !runs,
                "has several copies; choose one with 'osmia volume release " + use.slotName() + " NODE'");
        boolean partlyDown = DataNodes.isDown(tx, homes.getLast().nodeId());
        boolean halfRestored = new DataGroup(tx, homes).isHalfRestored();
        return diverged || partlyDown || halfRestored || (!waits && (runs || isHeldBack(homes)))
                ? release(homes.getFirst().nodeId())
                : releaseToAnyNode(use);
    }

    /** Lets the slot go on with the files that this node has. */
    public SlotVolumes release(String nodeId) {
        slot.require(tx);
        DataUse use = slot.use(tx);
        List<Copy> homes = use.homes(tx);
        boolean whole = use.conflicts(tx).isEmpty() && !isHeldBack(homes) && !new DataGroup(tx, homes).isHalfRestored()
                && homes.stream()
                        .allMatch(home -> home.state() == State.CURRENT && DataGroup.isAt(tx, home, nodeId));
        slot.refuseIf(tx, whole && TaskFacts.isRunning(use.task()) && use.task().getNodeId().equals(nodeId),
                "runs with its data, so there is nothing to release");
        choose(use, nodeId, _ -> Evidence.NOTHING);
        new DataGroup(tx, use.homes(tx)).slots().stream().filter(one -> one.equals(slot)
                || homes.stream().anyMatch(home -> home.nodeId().equals(nodeId)))
                .forEach(one -> one.change(tx, stored -> stored.setBeganAnew(true)));
        // During an update the running task may have other volumes, on another node.
        return slot.read(tx).toBuilder().setNodeId(nodeId).build();
    }

    /** The node to which {@link #goBack} leads. */
    public static String wayBack(View view, VolumeSlot slot) {
        SlotVolumes record = slot.require(view);
        List<String> conflicts = Copy.distinctNodes(slot.use(view).conflicts(view));
        slot.refuseIf(view, conflicts.size() > 1,
                "has left copies on several nodes; choose one with 'osmia volume release " + slot.name(view)
                        + " NODE'");
        if (!conflicts.isEmpty()) {
            return conflicts.getFirst();
        }
        // A cancellation that comes too late must not drop what the task has written since its move.
        VolumeOperation last = record.getOperation();
        slot.refuseIf(view,
                record.getSourceNodeId().isEmpty() || last.getTaskId().isEmpty() || last.getError().isEmpty()
                        || !record.getNodeId().equals(last.getNodeId())
                        || !slot.tasks(view, TaskFacts::isRunning).isEmpty(),
                "already runs on the node that has its data");
        return record.getSourceNodeId();
    }

    /** Restarts the slot and those that share its data where they have left them, or else on the source of a failed move. */
    public SlotVolumes goBack() {
        String nodeId = wayBack(tx, slot);
        SlotVolumes record = slot.read(tx);
        List<Copy> conflicts = slot.use(tx).conflicts(tx);
        if (conflicts.isEmpty()) {
            edits().requireIdle(nodeId, record.getOperation().getVolumesList(), "");
            slot.refuseIf(tx, !edits().undoMove(record.getOperation()), "no longer has the source of its last move");
            return slot.read(tx);
        }
        slot.refuseIf(tx,
                conflicts.stream().anyMatch(copy -> copy.state() == State.LOST || !DataNodes.isInEngine(tx, copy)),
                "would not find its files on " + DataNodes.name(tx, nodeId) + "; restore or release it");
        List<String> left = leftBehind(tx, slot.use(tx), nodeId);
        slot.refuseIf(tx, !left.isEmpty(), "would leave the files that it shares with " + String.join(", ", left)
                + "; choose its node with 'osmia volume release " + slot.name(tx) + " NODE'");
        List<VolumeSlot> sharing =
                slot.use(tx).spreads() ? List.of() : DataGroup.around(tx, slot, record.getNodeId()).slots();
        choose(slot.use(tx), nodeId, Copy::observed);
        for (VolumeSlot other : sharing) {
            DataUse use = other.use(tx);
            if (!use.spreads() && use.conflicts(tx).stream().anyMatch(copy -> copy.nodeId().equals(nodeId))) {
                choose(use, nodeId, Copy::observed);
            }
        }
        return slot.read(tx);
    }

    /** The slots that share a copy with this one, and have none on the node to return to. */
    static List<String> leftBehind(View view, DataUse use, String nodeId) {
        List<String> left = new ArrayList<>();
        for (Copy home : use.homes(view)) {
            if (home.nodeId().equals(nodeId)) {
                continue;
            }
            List<String> returning = new DataRecord(view, home.name()).onOrNew(nodeId).divergedSlots();
            CopySlots slots = new CopySlots(view, home);
            for (String slotName : slots.sharingWith(use)) {
                if (!slotName.equals(use.slotName()) && !returning.contains(slotName)
                        && slots.find(slotName).isPresent()) {
                    left.add(slotName);
                }
            }
        }
        return left.stream().distinct().toList();
    }

    private SlotVolumes releaseToAnyNode(DataUse use) {
        edits().requireIdle("", use.written(), "");
        new Rejoins(tx, use).released(true);
        for (String name : use.written()) {
            DataRecord.change(tx, name, record -> {
                List<String> slots = new ArrayList<>(List.of(use.slotName()));
                record.homeOf(use.slotName()).ifPresent(home -> slots.addAll(new CopySlots(tx, home).gone()));
                record.giveUp(slots, _ -> true, tx.now());
            });
            evictMisplaced(name);
        }
        edits().evict(slot.tasks(tx, _ -> true).stream());
        // The present image may no longer have these volumes.
        List<String> mounted = slot.stored(tx).getVolumesList().stream().filter(name -> !ImageVolume.is(name)).toList();
        return slot.change(tx,
                stored -> stored.setReleased(true).setBeganAnew(true).clearVolumes().addAllVolumes(mounted));
    }

    /** @param expected what the node has to find in the chosen copy */
    private void choose(DataUse use, String nodeId, Function<Copy, Evidence> expected) {
        edits().requireIdle(nodeId, use.written(), "");
        noteRejoin(use, nodeId);
        for (String name : use.written()) {
            DataRecord record = new DataRecord(tx, name);
            Copy target = copyOn(nodeId, record, use.slotName());
            List<String> slots = new ArrayList<>(List.of(use.slotName()));
            if (record.homeOf(use.slotName()).orElse(null) instanceof Copy home) {
                slots.addAll(followers(use, record, home, target));
                if (home.nodeId().equals(nodeId) && !home.equals(target)) {
                    // The tasks on the home run in the node's former engine.
                    edits().evict(
                            new DataGroup(tx, List.of(home)).tasks().filter(task -> DataUse.of(tx, task).binds()));
                }
            }
            record.choose(slots, target, expected.apply(target), tx.now());
            record.save(tx);
            evictMisplaced(name);
        }
        // The node checks these tasks against the records of their assignment.
        edits().evict(DataNodes.tasksMounting(tx, nodeId, use.written()).filter(SlotRelease::isUnstarted));
    }

    /** Notes whether the slot starts empty. A task that its node holds back is the only sign of a volume that was emptied. */
    private void noteRejoin(DataUse use, String nodeId) {
        Rejoins rejoins = new Rejoins(tx, use);
        List<Copy> kept = use.homes(tx).stream().filter(home -> home.nodeId().equals(nodeId)).toList();
        rejoins.released(
                rejoins.isEmptyOn(nodeId) || isHeldBack(kept) || (!kept.isEmpty() && use.slot(tx).getRejoins()));
    }

    /** The copy that a user means by naming a node, also if it is in an engine that the node does not use now. */
    private Copy copyOn(String nodeId, DataRecord record, String slotName) {
        if (record.on(nodeId).isPresent() || ReportedVolumes.find(tx, nodeId, record.name()).isPresent()) {
            return record.onOrNew(nodeId);
        }
        return Stream.concat(record.homeOf(slotName).stream(), record.conflictsOf(slotName).stream())
                .filter(copy -> copy.nodeId().equals(nodeId) && copy.state() != State.LOST).findFirst()
                .orElseGet(() -> record.onOrNew(nodeId));
    }

    /** The other slots with the same conflict, which follow the choice. One that still runs on a third copy keeps that. */
    private List<String> followers(DataUse use, DataRecord record, Copy home, Copy target) {
        CopySlots slots = new CopySlots(tx, home);
        List<String> followers = new ArrayList<>();
        for (String slotName : slots.sharingWith(use).stream().skip(1).toList()) {
            Optional<Copy> kept = record.conflictsOf(slotName).stream()
                    .filter(copy -> !copy.isSamePlace(target) && runsOn(slotName, copy)).findFirst();
            if (kept.isPresent()) {
                record.start(List.of(slotName), kept.get());
                record.giveUp(List.of(slotName), copy -> copy.isSamePlace(home), tx.now());
            } else if (home.nodeId().equals(target.nodeId()) || target.divergedSlots().contains(slotName)
                    || slots.find(slotName).isEmpty()) {
                followers.add(slotName);
            }
        }
        return followers;
    }

    private boolean runsOn(String slotName, Copy copy) {
        return new DataGroup(tx, List.of(copy)).tasks()
                .anyMatch(task -> TaskFacts.isAlive(task) && !edits().isLost(task)
                        && DataUse.of(tx, task).slotName().equals(slotName));
    }

    /** Replaces the writers that run off their home without a recorded conflict, and the readers of stale copies. */
    private void evictMisplaced(String name) {
        DataRecord record = new DataRecord(tx, name);
        edits().evict(new DataGroup(tx, record.copies()).tasks().filter(task -> {
            DataUse use = DataUse.of(tx, task);
            Copy mounted = record.mountedBy(task);
            boolean apart =
                    record.homeOf(use.slotName()).filter(home -> !home.nodeId().equals(task.getNodeId())).isPresent();
            return use.binds() && (mounted.state() == State.STALE
                    || (apart && !mounted.divergedSlots().contains(use.slotName())));
        }));
    }

    private boolean isHeldBack(List<Copy> homes) {
        return new DataGroup(tx, homes).tasks()
                .anyMatch(task -> isUnstarted(task) && !task.getStatus().getErr().isEmpty() && !edits().isLost(task));
    }

    private static boolean isUnstarted(Task task) {
        return TaskFacts.isAlive(task) && !TaskFacts.isRunning(task);
    }

    private SlotEdits edits() {
        return new SlotEdits(tx, slot);
    }
}
