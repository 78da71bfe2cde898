package io.osmia.volumerecords;

import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the copies for a task whose slot has no home yet: a new service or replica, a new mount, a reader (rule 4.9.2). */
record CopySearch(View view, DataUse use, NodeFit nodes, SharingServices sharing) {

    /** Adds the slot to its copies in these drafts, and returns those copies. */
    List<Copy> findAndJoin(List<DataRecord> drafts) {
        drafts.stream().filter(this::followsWriters).forEach(record -> record.forget(List.of(use.slotName())));
        List<Copy> found = find(drafts);
        found.forEach(copy -> sharing.reserve(use, copy));
        drafts.forEach(record -> join(view, use, record, Copy.named(found, record.name())));
        return found;
    }

    /**
     * Adds a new slot to the record. It inherits the conflicts of the slots that the copies list.
     *
     * @param found its home, unless it has one; then the conflicting copies
     */
    static void join(View view, DataUse use, DataRecord record, List<Copy> found) {
        String slot = use.slotName();
        for (Copy given : found) {
            Copy copy = record.present(given);
            for (String predecessor : copy.slots().isEmpty() ? copy.divergedSlots() : copy.slots()) {
                record.conflictsOf(predecessor).forEach(conflict -> record.put(conflict.leftBy(List.of(slot))));
            }
            if (record.homeOf(slot).isEmpty()) {
                record.put(record.present(copy).enteredBy(List.of(slot)));
                continue;
            }
            record.put(record.present(copy).leftBy(List.of(slot)));
            if (!new CopySlots(view, copy).isInUse()) {
                record.start(copy.slots(), record.homeOf(slot).orElseThrow());
            }
            // All slots that share the home get the conflict, or its resolution would separate them.
            List<String> group = new CopySlots(view, record.homeOf(slot).orElseThrow()).sharingWith(use);
            record.conflictsOf(slot).forEach(conflict -> record.put(conflict.leftBy(group)));
        }
    }

    /** Whether the task only reads the volume, and another service writes it. A copy that its slot once wrote then does not count. */
    private boolean followsWriters(DataRecord record) {
        return !use.written().contains(record.name()) && record.copies().stream()
                .flatMap(copy -> new CopySlots(view, copy).present().stream())
                .anyMatch(writer -> !writer.task().getServiceId().equals(use.task().getServiceId()));
    }

    private List<Copy> find(List<DataRecord> records) {
        List<Copy> candidates = new ArrayList<>();
        records.forEach(record -> candidates.addAll(candidates(record)));
        if (candidates.isEmpty()) {
            return List.of();
        }
        List<String> ranking = rankNodes(records, candidates);
        candidates.sort(Comparator.comparingInt(copy -> ranking.indexOf(copy.nodeId())));
        List<Copy> found = new ArrayList<>();
        for (DataRecord record : records) {
            List<Copy> copies = Copy.named(candidates, record.name());
            if (isKnown(record)) {
                found.addAll(conflicting(copies));
            } else if (!copies.isEmpty()) {
                found.addAll(forNewSlot(record, copies, ranking.getFirst()));
            }
        }
        return found;
    }

    /** The home of a new slot, then its conflicting copies. A shared copy is one of those if other data keep the writer from it. */
    private List<Copy> forNewSlot(DataRecord record, List<Copy> ranked, String bestNode) {
        Copy best = ranked.getFirst();
        boolean taken = takes(best, bestNode);
        if (taken && isInUse(best)) {
            return List.of(best);
        }
        List<Copy> shared = ranked.stream()
                .filter(copy -> use.written().contains(copy.name()) && isInUse(copy) && isShared(copy)).toList();
        List<Copy> found = new ArrayList<>();
        if (taken) {
            found.add(best);
            found.addAll(conflicting(ranked.subList(1, ranked.size())));
        } else if (!shared.isEmpty()) {
            found.add(record.onOrNew(bestNode));
        }
        found.addAll(shared);
        return found;
    }

    private boolean isKnown(DataRecord record) {
        return record.homeOf(use.slotName()).isPresent() || !record.conflictsOf(use.slotName()).isEmpty();
    }

    /** The copies that the slot could join. A service that is deployed again keeps its home, but a machine may have brought another copy. */
    private List<Copy> candidates(DataRecord record) {
        boolean settled = record.homeOf(use.slotName()).filter(this::isInUse).isPresent();
        if (settled || (use.slot(view).getReleased() && use.written().contains(record.name()))) {
            return List.of();
        }
        List<Copy> copies = new ArrayList<>(record.copies());
        if (isKnown(record)) {
            copies.removeIf(copy -> !copy.allSlots().isEmpty());
        }
        if (!NamedVolumes.isFolder(record.name())) {
            copies.addAll(record.unrecorded());
        } else if (use.firstNode(view).orElse(null) instanceof String first && record.on(first).isEmpty()) {
            copies.add(record.onOrNew(first).written());
        }
        copies.removeIf(copy -> copy.state() == State.STALE || isTaken(copy) || record.isNeverMounted(copy)
                || hasSuccessor(record, copy) || !isAllowed(copy));
        return copies;
    }

    /** Whether all slots have left the copy for another one. A new slot inherits it with that one, as a conflict. */
    private static boolean hasSuccessor(DataRecord record, Copy copy) {
        return copy.slots().isEmpty() && copy.divergedSlots().stream()
                .flatMap(slotName -> record.homeOf(slotName).stream()).anyMatch(next -> !record.isNeverMounted(next));
    }

    /** Whether another replica has the copy. */
    private boolean isTaken(Copy copy) {
        // Replicas that only read spread over the machines that have their files already.
        boolean isProvided = isUnmanaged(copy) && copy.isWritten() && !use.written().contains(copy.name());
        if (!use.spreads() && !(isProvided && use.hasReplicas())) {
            return false;
        }
        Task task = use.task();
        return sharing.isReserved(use, copy)
                || copy.allSlots().stream().map(CopySlots::serviceName)
                        .anyMatch(use.service().getAnnotations().getName()::equals)
                || tasksOn(copy).anyMatch(other -> other.getServiceId().equals(task.getServiceId())
                        && other.getSlot() != task.getSlot());
    }

    /** Whether the task's constraints leave the copy as a candidate. A reader only takes an unmanaged copy on a node that fits now. */
    private boolean isAllowed(Copy copy) {
        String node = copy.nodeId();
        if (isUnmanaged(copy) && !use.written().contains(copy.name())) {
            return view.get(Table.NODES, node) != null && nodes.veto(use.task(), node).isEmpty();
        }
        return view.get(Table.NODES, node) == null || nodes.meetsConstraints(use.task(), node)
                || isPinnedToShared(copy);
    }

    private static boolean isUnmanaged(Copy copy) {
        return copy.id().isEmpty() || (copy.allSlots().isEmpty() && !NamedVolumes.isFolder(copy.name()));
    }

    private boolean isPinnedToShared(Copy copy) {
        return use.keeps(view, copy) && isShared(copy);
    }

    /** Whether other services write the copy, and the constraints of all have a node in common. */
    private boolean isShared(Copy copy) {
        return !use.spreads()
                && new CopySlots(view, copy).present().stream().anyMatch(other -> !other.spreads())
                && view.find(Table.NODES, By.ALL).stream().map(Node::getId)
                        .anyMatch(
                                node -> nodes.meetsConstraints(use.task(), node) && sharing.allFit(use, nodes, node));
    }

    /** The nodes of the slot's homes, and then those of the candidates by {@link CopyRank}. */
    private List<String> rankNodes(List<DataRecord> records, List<Copy> candidates) {
        SequencedSet<String> ranking = new LinkedHashSet<>();
        for (DataRecord record : records) {
            record.homeOf(use.slotName()).filter(own -> !record.isNeverMounted(own))
                    .ifPresent(own -> ranking.add(own.nodeId()));
        }
        Map<String, Long> counts =
                candidates.stream().collect(Collectors.groupingBy(Copy::nodeId, Collectors.counting()));
        candidates.stream()
                .map(copy -> new CopyRank.Candidate(copy, isInUse(copy), hasWriter(copy), isHome(copy),
                        !isUnmanaged(copy),
                        counts.getOrDefault(copy.nodeId(), 0L)))
                .sorted(CopyRank::bestFirst).forEach(candidate -> ranking.add(candidate.copy().nodeId()));
        return List.copyOf(ranking);
    }

    /** Whether the copy becomes a home. Off the best node it only does if an empty volume would otherwise take its place. */
    private boolean takes(Copy copy, String bestNode) {
        if (copy.nodeId().equals(bestNode)) {
            return true;
        }
        return isInUse(copy) ? isPinnedToShared(copy) : !conflicting(List.of(copy)).isEmpty();
    }

    /** The copies that may have writes of this task's data, and that are not the data of other tasks. */
    private List<Copy> conflicting(List<Copy> copies) {
        return copies.stream().filter(copy -> !use.spreads() && use.written().contains(copy.name())
                && copy.mayHaveFiles() && !isInUse(copy)
                && tasksOn(copy).allMatch(task -> view.get(Table.SERVICES, task.getServiceId()) == null
                        || DataUse.of(view, task).binds()))
                .toList();
    }

    /** Whether an existing slot starts on the copy, even if it has only waited so far. */
    private boolean isHome(Copy copy) {
        return !new CopySlots(view, copy).present().isEmpty();
    }

    /** Whether a slot of the copy has a task that writes it. A listed slot may have become disposable, or a reader. */
    private boolean hasWriter(Copy copy) {
        return tasksOn(copy).map(task -> DataUse.of(view, task))
                .anyMatch(other -> other.written().contains(copy.name())
                        && copy.slots().contains(other.slotName()));
    }

    private Stream<Task> tasksOn(Copy copy) {
        return DataNodes.tasksMounting(view, copy.nodeId(), List.of(copy.name())).filter(TaskFacts::isAlive);
    }

    private boolean isInUse(Copy copy) {
        return new CopySlots(view, copy).isInUse();
    }
}
