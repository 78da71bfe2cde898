package io.osmia.data;

import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LocalData;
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

/** Finds the data of a task whose slot is not yet a user of them: a new service or replica, a new mount, a reader (rule 4.9.2). */
record DataSearch(View view, DataUse use, DataScheduling.Nodes nodes, DataPartners partners) {

    /** For each record, the argument of {@link DataRecord#join}. */
    List<LocalData> find(List<DataRecord> records) {
        List<LocalData> candidates = new ArrayList<>();
        records.forEach(record -> candidates.addAll(candidates(record)));
        if (candidates.isEmpty()) {
            return List.of();
        }
        List<String> ranking = rankNodes(records, candidates);
        candidates.sort(Comparator.comparingInt(copy -> ranking.indexOf(copy.getNodeId())));
        List<LocalData> found = new ArrayList<>();
        for (DataRecord record : records) {
            List<LocalData> copies = DataAssignment.named(candidates, record.name());
            if (isKnown(record)) {
                found.addAll(rivals(copies));
            } else if (!copies.isEmpty()) {
                found.addAll(forNewUser(record, copies, ranking.getFirst()));
            }
        }
        return found;
    }

    /** A writer whose other data keep it away from the copy of its partners misses that copy. */
    private List<LocalData> forNewUser(DataRecord record, List<LocalData> ranked, String bestNode) {
        LocalData best = ranked.getFirst();
        boolean taken = takes(best, bestNode);
        if (taken && isInUse(best)) {
            return List.of(best);
        }
        List<LocalData> ofPartners = ranked.stream()
                .filter(copy -> use.written().contains(copy.getName()) && isInUse(copy) && hasPartners(copy)).toList();
        List<LocalData> found = new ArrayList<>();
        if (taken) {
            found.add(best);
            found.addAll(rivals(ranked.subList(1, ranked.size())));
        } else if (!ofPartners.isEmpty()) {
            found.add(record.onOrNew(bestNode));
        }
        found.addAll(ofPartners);
        return found;
    }

    private boolean isKnown(DataRecord record) {
        return record.usedBy(use.user()).isPresent() || !record.missedBy(use.user()).isEmpty();
    }

    /** A service that is deployed again keeps its copy, but a machine may have brought another one meanwhile. */
    private List<LocalData> candidates(DataRecord record) {
        boolean settled = record.usedBy(use.user()).filter(this::isInUse).isPresent();
        if (settled || (use.slot(view).getReleased() && use.written().contains(record.name()))) {
            return List.of();
        }
        List<LocalData> copies = new ArrayList<>(record.copies());
        if (isKnown(record)) {
            copies.removeIf(DataRecord::hasSlots);
        }
        if (!NamedVolumes.isFolder(record.name())) {
            copies.addAll(record.unrecorded());
        } else if (use.firstNode(view).orElse(null) instanceof String first && record.on(first).isEmpty()) {
            copies.add(record.onOrNew(first).toBuilder().setWritten(true).build());
        }
        copies.removeIf(copy -> copy.getState() == State.STALE || isTaken(copy) || record.isVoid(copy)
                || hasSuccessor(record, copy) || !isAllowed(copy));
        return copies;
    }

    /** Such a copy comes with the one to which its users have gone. */
    private static boolean hasSuccessor(DataRecord record, LocalData copy) {
        return copy.getUsersCount() == 0 && copy.getMissedByList().stream()
                .flatMap(user -> record.usedBy(user).stream()).anyMatch(next -> !record.isVoid(next));
    }

    /** Whether another replica has the copy. */
    private boolean isTaken(LocalData copy) {
        if (!use.spreads()) {
            return false;
        }
        Task task = use.task();
        return partners.isReserved(use, copy)
                || Stream.concat(copy.getUsersList().stream(), copy.getMissedByList().stream())
                        .map(DataUsers::serviceName)
                        .anyMatch(use.service().getAnnotations().getName()::equals)
                || tasksOn(copy).anyMatch(other -> other.getServiceId().equals(task.getServiceId())
                        && other.getSlot() != task.getSlot());
    }

    /** By a constraint the user chooses among the copies, or asks for several nodes. A reader takes any copy that no slot has. */
    private boolean isAllowed(LocalData copy) {
        String node = copy.getNodeId();
        if (isOfNoSlot(copy) && !use.written().contains(copy.getName())) {
            return view.get(Table.NODES, node) != null && nodes.obstacle(use.task(), node).isEmpty();
        }
        return view.get(Table.NODES, node) == null || nodes.meetsConstraints(use.task(), node)
                || waitsForPartners(copy);
    }

    private static boolean isOfNoSlot(LocalData copy) {
        return copy.getId().isEmpty() || (!DataRecord.hasSlots(copy) && !NamedVolumes.isFolder(copy.getName()));
    }

    private boolean waitsForPartners(LocalData copy) {
        return use.stays() && hasPartners(copy);
    }

    /** Whether other services write the copy, and the constraints of all have a node in common. */
    private boolean hasPartners(LocalData copy) {
        return !use.spreads()
                && new DataUsers(view, copy).present().stream().anyMatch(other -> !other.spreads())
                && view.find(Table.NODES, By.ALL).stream().map(Node::getId)
                        .anyMatch(
                                node -> nodes.meetsConstraints(use.task(), node) && partners.allFit(use, nodes, node));
    }

    /** The order only decides where a task without stay runs until somebody has chosen. */
    private List<String> rankNodes(List<DataRecord> records, List<LocalData> candidates) {
        SequencedSet<String> ranking = new LinkedHashSet<>();
        for (DataRecord record : records) {
            record.usedBy(use.user()).filter(own -> !record.isVoid(own)).ifPresent(own -> ranking.add(own.getNodeId()));
        }
        Map<String, Long> counts =
                candidates.stream().collect(Collectors.groupingBy(LocalData::getNodeId, Collectors.counting()));
        Comparator<LocalData> worstFirst = Comparator.comparing(this::isInUse).thenComparing(this::hasWriter)
                .thenComparing(this::isHome)
                .thenComparing(copy -> copy.getState() != State.LOST && copy.getWritten())
                .thenComparing(copy -> !isOfNoSlot(copy))
                .thenComparing(copy -> counts.getOrDefault(copy.getNodeId(), 0L))
                .thenComparing(copy -> Times.of(copy.getUsed()));
        candidates.stream().sorted(worstFirst.reversed()).forEach(copy -> ranking.add(copy.getNodeId()));
        return List.copyOf(ranking);
    }

    /** A copy apart from the task's other data only counts if the task would otherwise replace it by an empty one. */
    private boolean takes(LocalData copy, String bestNode) {
        if (copy.getNodeId().equals(bestNode)) {
            return true;
        }
        return isInUse(copy) ? waitsForPartners(copy) : !rivals(List.of(copy)).isEmpty();
    }

    /** The copies that may have writes of this task's data, and that are not the data of other tasks. */
    private List<LocalData> rivals(List<LocalData> copies) {
        return copies.stream().filter(copy -> !use.spreads() && use.written().contains(copy.getName())
                && (copy.getWritten() || copy.getAssignments() > 0) && !isInUse(copy)
                && tasksOn(copy).allMatch(task -> view.get(Table.SERVICES, task.getServiceId()) == null
                        || DataUse.of(view, task).binds()))
                .toList();
    }

    /** Whether an existing slot starts on the copy, even if it has only waited so far. */
    private boolean isHome(LocalData copy) {
        return !new DataUsers(view, copy).present().isEmpty();
    }

    /** The copy may still name a slot that is disposable by now, or only reads. */
    private boolean hasWriter(LocalData copy) {
        return tasksOn(copy).map(task -> DataUse.of(view, task))
                .anyMatch(other -> other.written().contains(copy.getName())
                        && copy.getUsersList().contains(other.user()));
    }

    private Stream<Task> tasksOn(LocalData copy) {
        return DataUse.tasks(view, copy.getNodeId(), List.of(copy.getName())).filter(TaskFacts::isAlive);
    }

    private boolean isInUse(LocalData copy) {
        return new DataUsers(view, copy).isInUse();
    }
}
