package io.osmia.volumerecords;

import io.osmia.model.Rejections;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * All that the placement of one task depends on. The facts that take a pass over all nodes are computed on demand.
 *
 * @param records drafts in which the task's slot has joined the copies that were found for it
 * @param homes for each volume with data the copy on which the task should start, in the order of {@link HomeRank}
 * @param conflicts the other copies with writes of its data
 * @param pinned whether the task may only start on its homes
 */
record PlacementFacts(View view, DataUse use, List<DataRecord> records, List<Copy> homes, List<Copy> conflicts,
        boolean pinned, NodeFit nodes, SharingServices sharing) {

    static PlacementFacts of(View view, DataUse use, List<DataRecord> records, NodeFit nodes, SharingServices sharing) {
        List<Copy> homes = new ArrayList<>();
        List<Copy> conflicts = new ArrayList<>();
        for (DataRecord record : records) {
            List<Copy> copies = new ArrayList<>(record.conflictsOf(use.slotName()));
            record.homeOf(use.slotName()).filter(own -> !record.isNeverMounted(own)).ifPresent(copies::addFirst);
            if (!copies.isEmpty()) {
                homes.add(copies.removeFirst());
                conflicts.addAll(copies);
            }
        }
        homes.sort(HomeRank.bestFirst(use.slotName(), use.slot(view).getVolumesList()));
        if (use.stays() || (!use.spreads() && CopySlots.anyStays(view, homes))) {
            return new PlacementFacts(view, use, records, homes, conflicts, true, nodes, sharing);
        }
        conflicts.removeIf(copy -> !use.keeps(view, copy) || copy.isTolerated());
        // A reader is not bound to files that no slot has written, such as those that each machine has.
        List<Copy> data = homes.stream().filter(home -> use.keeps(view, home)
                && (use.written().contains(home.name()) || home.allSlots().size() > 1)).toList();
        return new PlacementFacts(view, use, records, data.isEmpty() ? homes : data, conflicts,
                !data.isEmpty() || !conflicts.isEmpty(), nodes, sharing);
    }

    DataWaits waits() {
        return new DataWaits(view, use, homes);
    }

    boolean isReleased() {
        return use.slot(view).getReleased();
    }

    boolean meetsConstraints(String nodeId) {
        return nodes.meetsConstraints(use.task(), nodeId);
    }

    /** The node of the slot's last task, if the slot has scratch files or volumes of its image. These outlast a removed service. */
    Optional<String> formerNode() {
        Task task = use.task();
        List<ImageVolumes.Found> ofImage = ImageVolumes.of(view, task);
        if (use.scratch().isEmpty() && ofImage.isEmpty()) {
            return Optional.empty();
        }
        return view.find(Table.TASKS, By.slot(task.getServiceId(), task.getSlot())).stream()
                .filter(other -> !other.getNodeId().isEmpty() && !Rejections.byNode(other))
                .max(Comparator.comparing(other -> Times.of(other.getMeta().getCreatedAt()))).map(Task::getNodeId)
                .or(() -> ofImage.stream().filter(ImageVolumes.Found::hasFiles)
                        .max(Comparator.comparing(found -> Times.of(found.reported().getUsed())))
                        .map(ImageVolumes.Found::nodeId));
    }

    Set<String> staleNodes() {
        Set<String> stale = new TreeSet<>();
        records.forEach(record -> stale.addAll(record.staleNodes()));
        return stale;
    }

    /** The nodes on which an operation holds the volumes, and for a released slot those that its service no longer allows. */
    Set<String> barredNodes() {
        Set<String> barred = new TreeSet<>();
        if (isReleased()) {
            // The task has the constraints of its predecessor, which may be the reason for the release.
            Task updated = use.task().toBuilder().setSpec(use.service().getTask()).build();
            barred.addAll(nodesWhere(node -> !nodes.meetsConstraints(updated, node)));
        }
        if (!DataSlots.busy(view).isEmpty()) {
            barred.addAll(nodesWhere(node -> waits().forOperation(List.of(node)).isPresent()));
        }
        return barred;
    }

    /** The nodes that the constraints of a sharing service exclude. */
    List<String> unsharedNodes() {
        return sharing.of(use).isEmpty() ? List.of() : nodesWhere(node -> !sharing.allFit(use, nodes, node));
    }

    private List<String> nodesWhere(Predicate<String> wanted) {
        return view.find(Table.NODES, By.ALL).stream().map(Node::getId).filter(wanted).toList();
    }
}
