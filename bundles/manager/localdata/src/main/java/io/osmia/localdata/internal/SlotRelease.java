package io.osmia.localdata.internal;

import io.osmia.data.DataNodes;
import io.osmia.data.DataRecord;
import io.osmia.data.DataUse;
import io.osmia.data.DataUsers;
import io.osmia.data.Rejoins;
import io.osmia.data.ReportedVolumes;
import io.osmia.model.TaskFacts;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData;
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

    /** The slot goes on without the data that it waits for or misses. */
    public SlotVolumes release() {
        slot.require(tx);
        DataUse use = slot.use(tx);
        List<LocalData> homes = use.homes(tx);
        boolean waits =
                !slot.tasks(tx, task -> TaskFacts.isAlive(task) && (task.getNodeId().isEmpty() || edits().isLost(task)))
                        .isEmpty();
        boolean runs = !slot.tasks(tx, TaskFacts::isRunning).isEmpty();
        boolean misses = !use.missed(tx).isEmpty();
        if (homes.isEmpty() || DataNodes.isDown(tx, homes.getFirst().getNodeId())) {
            return releaseToAnyNode(use);
        }
        slot.refuseIf(tx, misses && waits && !runs,
                "has several copies; choose one with 'osmia volume release " + use.user() + " NODE'");
        boolean partlyDown = DataNodes.isDown(tx, homes.getLast().getNodeId());
        boolean halfRestored = new DataGroup(tx, homes).isHalfRestored();
        return misses || partlyDown || halfRestored || (!waits && (runs || isHeldBack(homes)))
                ? release(homes.getFirst().getNodeId())
                : releaseToAnyNode(use);
    }

    /** The slot goes on with the files that this node has. */
    public SlotVolumes release(String nodeId) {
        slot.require(tx);
        DataUse use = slot.use(tx);
        List<LocalData> homes = use.homes(tx);
        boolean whole = use.missed(tx).isEmpty() && !isHeldBack(homes) && !new DataGroup(tx, homes).isHalfRestored()
                && homes.stream()
                        .allMatch(home -> home.getState() == State.CURRENT && DataGroup.isAt(tx, home, nodeId));
        slot.refuseIf(tx, whole && TaskFacts.isRunning(use.task()) && use.task().getNodeId().equals(nodeId),
                "runs with its data, so there is nothing to release");
        choose(use, nodeId, _ -> Evidence.NOTHING);
        new DataGroup(tx, use.homes(tx)).slots().stream().filter(user -> user.equals(slot)
                || homes.stream().anyMatch(home -> home.getNodeId().equals(nodeId)))
                .forEach(user -> user.change(tx, stored -> stored.setBeganAnew(true)));
        // During an update the running task may have other volumes, on another node.
        return slot.read(tx).toBuilder().setNodeId(nodeId).build();
    }

    /** The node to which {@link #goBack} leads. */
    public static String wayBack(View view, VolumeSlot slot) {
        SlotVolumes record = slot.require(view);
        List<String> missed = slot.use(view).missed(view).stream().map(LocalData::getNodeId).distinct().toList();
        slot.refuseIf(view, missed.size() > 1,
                "has left copies on several nodes; choose one with 'osmia volume release " + slot.name(view)
                        + " NODE'");
        if (!missed.isEmpty()) {
            return missed.getFirst();
        }
        // A cancellation that comes too late must not drop what the task has written since its move.
        VolumeOperation last = record.getOperation();
        slot.refuseIf(view,
                record.getSourceNodeId().isEmpty() || last.getTaskId().isEmpty() || last.getError().isEmpty()
                        || !record.getNodeId().equals(last.getNodeId())
                        || !slot.tasks(view, TaskFacts::isRunning).isEmpty(),
                "is with its data already");
        return record.getSourceNodeId();
    }

    /** Restarts the slot and the other users where they have left their data, or else on the source of a failed move. */
    public SlotVolumes goBack() {
        String nodeId = wayBack(tx, slot);
        SlotVolumes record = slot.read(tx);
        List<LocalData> missed = slot.use(tx).missed(tx);
        if (missed.isEmpty()) {
            edits().requireIdle(nodeId, record.getOperation().getVolumesList(), "");
            slot.refuseIf(tx, !edits().undoMove(record.getOperation()), "no longer has the source of its last move");
            return slot.read(tx);
        }
        slot.refuseIf(tx,
                missed.stream().anyMatch(copy -> copy.getState() == State.LOST || !DataNodes.isInEngine(tx, copy)),
                "would not find its files on " + DataNodes.name(tx, nodeId) + "; restore or release it");
        List<String> left = leftBehind(tx, slot.use(tx), nodeId);
        slot.refuseIf(tx, !left.isEmpty(), "would leave the files that it shares with " + String.join(", ", left)
                + "; choose its node with 'osmia volume release " + slot.name(tx) + " NODE'");
        List<VolumeSlot> partners =
                slot.use(tx).spreads() ? List.of() : DataGroup.around(tx, slot, record.getNodeId()).slots();
        choose(slot.use(tx), nodeId, LocalData::getEvidence);
        for (VolumeSlot partner : partners) {
            DataUse use = partner.use(tx);
            if (!use.spreads() && use.missed(tx).stream().anyMatch(copy -> copy.getNodeId().equals(nodeId))) {
                choose(use, nodeId, LocalData::getEvidence);
            }
        }
        return slot.read(tx);
    }

    /** The slots that share a copy with this one, and have none on the node to return to. */
    static List<String> leftBehind(View view, DataUse use, String nodeId) {
        List<String> left = new ArrayList<>();
        for (LocalData home : use.homes(view)) {
            if (home.getNodeId().equals(nodeId)) {
                continue;
            }
            List<String> returning = new DataRecord(view, home.getName()).onOrNew(nodeId).getMissedByList();
            DataUsers users = new DataUsers(view, home);
            for (String user : users.sharingWith(use)) {
                if (!user.equals(use.user()) && !returning.contains(user) && users.find(user).isPresent()) {
                    left.add(user);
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
                List<String> users = new ArrayList<>(List.of(use.user()));
                record.usedBy(use.user()).ifPresent(home -> users.addAll(new DataUsers(tx, home).gone()));
                record.giveUp(users, _ -> true, tx.now());
            });
            evictMisplaced(name);
        }
        edits().evict(slot.tasks(tx, _ -> true).stream());
        return slot.change(tx, stored -> stored.setReleased(true).setBeganAnew(true));
    }

    /** @param evidence what the node has to find in the chosen copy */
    private void choose(DataUse use, String nodeId, Function<LocalData, Evidence> evidence) {
        edits().requireIdle(nodeId, use.written(), "");
        noteRejoin(use, nodeId);
        for (String name : use.written()) {
            DataRecord record = new DataRecord(tx, name);
            LocalData target = copyOn(nodeId, record, use.user());
            List<String> users = new ArrayList<>(List.of(use.user()));
            if (record.usedBy(use.user()).orElse(null) instanceof LocalData home) {
                users.addAll(followers(use, record, home, target));
                if (home.getNodeId().equals(nodeId) && !home.equals(target)) {
                    // They run in the former engine.
                    edits().evict(
                            new DataGroup(tx, List.of(home)).tasks().filter(task -> DataUse.of(tx, task).binds()));
                }
            }
            record.choose(users, target, evidence.apply(target), tx.now());
            record.save(tx);
            evictMisplaced(name);
        }
        // The node checks these tasks against the records of their assignment.
        edits().evict(DataUse.tasks(tx, nodeId, use.written()).filter(SlotRelease::isUnstarted));
    }

    /** Only its node knows of a volume that was emptied, and holds the task back for it. */
    private void noteRejoin(DataUse use, String nodeId) {
        Rejoins rejoins = new Rejoins(tx, use);
        List<LocalData> kept = use.homes(tx).stream().filter(home -> home.getNodeId().equals(nodeId)).toList();
        rejoins.released(
                rejoins.isEmptyOn(nodeId) || isHeldBack(kept) || (!kept.isEmpty() && use.slot(tx).getRejoins()));
    }

    /** A user who names a node means its files, also if only an engine that it does not use now has them. */
    private LocalData copyOn(String nodeId, DataRecord record, String user) {
        if (record.on(nodeId).isPresent() || ReportedVolumes.find(tx, nodeId, record.name()).isPresent()) {
            return record.onOrNew(nodeId);
        }
        return Stream.concat(record.usedBy(user).stream(), record.missedBy(user).stream())
                .filter(copy -> copy.getNodeId().equals(nodeId) && copy.getState() != State.LOST).findFirst()
                .orElseGet(() -> record.onOrNew(nodeId));
    }

    /** The other users with the same question. One that has never stopped running on a third copy keeps that. */
    private List<String> followers(DataUse use, DataRecord record, LocalData home, LocalData target) {
        DataUsers users = new DataUsers(tx, home);
        List<String> followers = new ArrayList<>();
        for (String user : users.sharingWith(use).stream().skip(1).toList()) {
            Optional<LocalData> kept = record.missedBy(user).stream()
                    .filter(copy -> !DataRecord.isSamePlace(copy, target) && runsOn(user, copy)).findFirst();
            if (kept.isPresent()) {
                record.start(List.of(user), kept.get());
                record.giveUp(List.of(user), copy -> DataRecord.isSamePlace(copy, home), tx.now());
            } else if (home.getNodeId().equals(target.getNodeId()) || target.getMissedByList().contains(user)
                    || users.find(user).isEmpty()) {
                followers.add(user);
            }
        }
        return followers;
    }

    private boolean runsOn(String user, LocalData copy) {
        return new DataGroup(tx, List.of(copy)).tasks()
                .anyMatch(task -> TaskFacts.isAlive(task) && !edits().isLost(task)
                        && DataUse.of(tx, task).user().equals(user));
    }

    /** Replaces the writers that run apart from their data without an open question, and the readers of stale copies. */
    private void evictMisplaced(String name) {
        DataRecord record = new DataRecord(tx, name);
        edits().evict(new DataGroup(tx, record.copies()).tasks().filter(task -> {
            DataUse use = DataUse.of(tx, task);
            LocalData mounted = record.mountedBy(task);
            boolean apart =
                    record.usedBy(use.user()).filter(home -> !home.getNodeId().equals(task.getNodeId())).isPresent();
            return use.binds() && (mounted.getState() == State.STALE
                    || (apart && !mounted.getMissedByList().contains(use.user())));
        }));
    }

    private boolean isHeldBack(List<LocalData> homes) {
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
