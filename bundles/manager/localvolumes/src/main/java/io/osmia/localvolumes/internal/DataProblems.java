package io.osmia.localvolumes.internal;

import io.osmia.api.notification.Problem;
import io.osmia.model.DataClaims;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the tasks that do not run on the data that their users expect. */
public record DataProblems(View view) {

    /** Problem: the local volumes of a task have conflicting copies, or their files are lost. */
    private static final String TASK_WITHOUT_DATA = "task-without-data";
    /** Problem: tasks that share a local volume run on different copies of it. */
    private static final String VOLUME_SPLIT = "volume-split";

    public List<Problem> all() {
        List<DataUse> uses = view.find(Table.SERVICES, By.ALL).stream()
                .filter(service -> NamedVolumes.anyMounted(service.getSpec().getTask()))
                .flatMap(service -> view.find(Table.TASKS, By.service(service.getId())).stream())
                .filter(TaskFacts::isWanted)
                .map(task -> DataUse.of(view, task)).toList();
        SortedMap<String, List<DataUse>> byName = new TreeMap<>();
        uses.stream().filter(use -> Rejections.isOnNode(use.task()))
                .forEach(use -> use.names()
                        .forEach(name -> byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(use)));
        List<Problem> problems = new ArrayList<>();
        for (DataUse use : uses) {
            (use.isRecorded() ? unresolved(use).or(() -> lost(use)) : readsElsewhere(use)).ifPresent(problems::add);
        }
        for (SlotVolumes slot : DataSlots.all(view)) {
            if (view.get(Table.SERVICES, slot.getServiceId()) instanceof Service service
                    && service.getSpec().hasReplicated()
                    && service.getSpec().getReplicated().getReplicas() == 0) {
                lost(DataUse.of(view, service, slot.getSlot())).ifPresent(problems::add);
            }
        }
        byName.forEach((name, mounting) -> split(name, mounting).ifPresent(problems::add));
        problems.addAll(new ImageVolumeProblems(view).all());
        return problems.stream().distinct().toList();
    }

    private Optional<Problem> readsElsewhere(DataUse use) {
        String nodeId = use.task().getNodeId();
        String dataNode = DataClaims.of(use.task()).getMissedNodeId();
        if (dataNode.isEmpty() || !use.binds() || !Rejections.isOnNode(use.task())
                || use.names().stream()
                        .anyMatch(name -> !new DataRecord(view, name).onOrNew(nodeId).slots().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(critical(TASK_WITHOUT_DATA, use, " runs on " + DataNodes.name(view, nodeId)
                + " without its data, which is in " + NamedVolumes.text(use.names()) + " on "
                + DataNodes.name(view, dataNode) + ".")
                .next("Restart the task when that node is available, or accept this with the label osmia.volumes=disposable.",
                        restart(use)));
    }

    private Optional<Problem> unresolved(DataUse use) {
        List<Copy> conflicts = use.conflicts(view);
        if (conflicts.isEmpty()) {
            return Optional.empty();
        }
        String home = use.homes(view).stream().filter(copy -> copy.name().equals(conflicts.getFirst().name()))
                .map(copy -> DataNodes.describe(view, copy)).findFirst().orElse("no node");
        String others = conflicts.stream()
                .map(copy -> NamedVolumes.text(List.of(copy.name())) + " on " + DataNodes.describe(view, copy))
                .collect(Collectors.joining(" and "));
        List<String> nodes =
                VolumeSlot.of(use.task()).tasks(view, Rejections::isOnNode).stream().map(Task::getNodeId).toList();
        boolean runs = !nodes.isEmpty();
        if (nodes.contains(conflicts.getFirst().nodeId()) && use.task().getNodeId().isEmpty()) {
            // An update adds the volume, so nothing tells which copy the user means.
            return Optional.of(
                    critical(TASK_WITHOUT_DATA, use,
                            " has conflicting copies of its volumes: " + others + ", and one on " + home + ".")
                            .next("Choose the copy to keep with 'osmia volume release " + use.slotName()
                                    + " NODE'; no file is deleted.", "osmia volume local"));
        }
        Problem problem = critical(TASK_WITHOUT_DATA, use,
                (runs ? " runs on " : " would start on ") + home + " without its data, which is in " + others + ".");
        String choice = "Choose the copy to keep with 'osmia volume release " + use.slotName() + " NODE'";
        String back = conflicts.getFirst().nodeId();
        boolean oneWayBack = SlotRelease.leftBehind(view, use, back).isEmpty()
                && conflicts.stream().allMatch(copy -> copy.state() != State.LOST && DataGroup.isAt(view, copy, back));
        return Optional.of(oneWayBack
                ? problem.next(choice + ", or move the task back when that node is available.",
                        "osmia volume return " + use.slotName())
                : problem.next(choice + "; no file is deleted.", "osmia volume local"));
    }

    private Optional<Problem> lost(DataUse use) {
        List<Copy> lost = use.homes(view).stream().filter(copy -> copy.state() == State.LOST).toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(critical(TASK_WITHOUT_DATA, use,
                " is missing its data: " + DataNodes.name(view, lost.getFirst().nodeId())
                        + " had lost the files of " + NamedVolumes.text(lost.stream().map(Copy::name).toList())
                        + ".")
                .next(use.isMember() ? "Release the replica, if it can get its data from the other replicas."
                        : "Restore a backup, or accept the data loss with this command.",
                        "osmia volume release " + use.slotName()));
    }

    /** Finds tasks that run on different copies. Replicas that spread, and services with different constraints, do so on purpose. */
    private Optional<Problem> split(String name, List<DataUse> all) {
        List<DataUse> uses = all.stream().filter(use -> use.stays() || !use.spreads()).toList();
        // The advice has to lead to the same copy each time: on an active node, with the most tasks.
        Map<String, Long> counts =
                uses.stream().collect(Collectors.groupingBy(use -> use.task().getNodeId(), Collectors.counting()));
        Comparator<DataUse> keptFirst =
                Comparator.<DataUse, Boolean>comparing(use -> DataNodes.isAway(view, use.task().getNodeId()))
                        .thenComparing(use -> -counts.getOrDefault(use.task().getNodeId(), 0L))
                        .thenComparing(use -> use.task().getNodeId()).thenComparing(DataUse::slotName);
        for (DataUse writer : uses.stream().filter(use -> use.written().contains(name)).sorted(keptFirst).toList()) {
            for (DataUse other : uses) {
                if (!VolumeSlot.of(other.task()).equals(VolumeSlot.of(writer.task())) && hasData(writer, name)
                        && !other.task().getNodeId().equals(writer.task().getNodeId())
                        && !arePinnedApart(writer, other)) {
                    return Optional.of(split(name, writer.task(), other));
                }
            }
        }
        return Optional.empty();
    }

    private boolean hasData(DataUse use, String name) {
        return use.keeps(view, new DataRecord(view, name).onOrNew(use.task().getNodeId()));
    }

    private static boolean arePinnedApart(DataUse one, DataUse other) {
        List<String> own = one.service().getTask().getPlacement().getConstraintsList();
        List<String> others = other.service().getTask().getPlacement().getConstraintsList();
        return (one.spreads() && other.spreads()) || (!own.isEmpty() && !others.isEmpty() && !own.equals(others));
    }

    private Problem split(String name, Task writer, DataUse other) {
        Problem problem = critical(VOLUME_SPLIT, other,
                " on " + DataNodes.name(view, other.task().getNodeId()) + " and "
                        + TaskFacts.name(writer, "") + " on " + DataNodes.name(view, writer.getNodeId())
                        + " use different copies of "
                        + NamedVolumes.text(List.of(name)) + ".");
        return other.hasHome()
                ? problem.next("Copy the files that " + DataNodes.name(view, writer.getNodeId()) + " lacks from "
                        + DataNodes.name(view, other.task().getNodeId())
                        + ", then let the task use that copy; no file is deleted.",
                        "osmia volume release " + TaskFacts.name(other.task(), "") + " "
                                + DataNodes.argument(view, writer.getNodeId()))
                : problem.next("Restart the service; with several replicas, constrain it to one node.", restart(other));
    }

    private static String restart(DataUse use) {
        return "osmia service restart " + use.service().getAnnotations().getName();
    }

    private static Problem critical(String code, DataUse use, String predicate) {
        return Problem.critical(code, "service", use.task().getServiceId(), use.service().getAnnotations().getName(),
                TaskFacts.name(use.task(), "") + predicate);
    }
}
