package io.osmia.availability;

import io.osmia.model.StopCause.Limit;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.settings.MaxUnavailable;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.TaskCondition.Availability;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Counts the ready slots of one service for the {@link StopGate} (rule 3.19.2). */
final class ReplicaBudget {
    private static final int NAMED_SLOTS = 3;

    private final View view;
    private final Service service;
    private final Limit limit;
    private final List<Task> stopping;

    /** The set that is counted. A rollback may discard the second set of a staged update at any time, so only a drain spares that one. */
    private final TaskRole set;
    private final ServiceSpec specOfSet;

    /** The wanted tasks of the set by slot. */
    private final SortedMap<Long, List<Task>> slots = new TreeMap<>();

    /** @param stopping tasks of the service; not empty */
    ReplicaBudget(View view, Service service, Limit limit, List<Task> stopping) {
        this.view = view;
        this.service = service;
        this.limit = limit;
        this.stopping = stopping;
        StagedUpdate staged = RecordKind.STAGED_UPDATE.get(view, service.getId());
        this.set = limit == Limit.STRICT ? TaskRole.of(staged, stopping.getLast()) : TaskRole.LIVE;
        boolean unpromoted =
                staged.getPhase() == StagedUpdate.Phase.CANARY || staged.getPhase() == StagedUpdate.Phase.PREVIEW;
        boolean isOldSet = set == (unpromoted ? TaskRole.LIVE : TaskRole.STANDBY);
        this.specOfSet = isOldSet ? service.getPreviousSpec() : service.getSpec();
        for (Task task : view.find(Table.TASKS, By.service(service.getId()))) {
            if (TaskFacts.isWanted(task) && TaskRole.of(staged, task) == set) {
                slots.computeIfAbsent(task.getSlot(), _ -> new ArrayList<>()).add(task);
            }
        }
    }

    /** Why too few slots would be ready without the stopping tasks. */
    Optional<String> shortfall() {
        Set<String> ids = new TreeSet<>(stopping.stream().map(Task::getId).toList());
        long remaining = 0;
        long stopped = 0;
        List<Long> missing = new ArrayList<>();
        for (Map.Entry<Long, List<Task>> slot : slots.entrySet()) {
            List<Task> tasks = slot.getValue();
            // A paused task does not serve now, but would again, so its stop counts too.
            if (tasks.stream().anyMatch(task -> !ids.contains(task.getId())
                    && availability(task) == Availability.AVAILABLE && !DataScheduling.isPaused(view, task))) {
                remaining++;
            } else if (tasks.stream()
                    .anyMatch(task -> ids.contains(task.getId()) && availability(task) != Availability.UNAVAILABLE)) {
                stopped++;
            } else {
                missing.add(slot.getKey());
            }
        }
        long required = required();
        if (stopped == 0 || remaining >= required) {
            return Optional.empty();
        }
        return Optional.of(name() + " needs " + required + " of " + replicas() + " replicas ready, and "
                + (stopped > replicas() - required ? stopped + " would stop together" : describe(missing)));
    }

    private Availability availability(Task task) {
        return TaskConditions.of(view, task).availability();
    }

    /** Surplus slots count until they are removed: they may be the ones that are ready. */
    private long replicas() {
        return Math.max(specOfSet.getReplicated().getReplicas(), slots.size());
    }

    private long required() {
        long replicas = replicas();
        long byMaximum = MaxUnavailable.find(service.getSpec()).map(most -> replicas - most.of(replicas)).orElse(0L);
        long byBoth = replicas - MaxUnavailable.withMinimum(service.getSpec(), replicas).orElse(replicas);
        return switch (limit) {
            case NONE -> 0;
            case BOTH -> byBoth;
            case BOTH_FOR_ONE_SLOT -> stopping.stream().map(Task::getSlot).distinct().count() == 1 ? byBoth : byMaximum;
            case STRICT -> Math.max(set == TaskRole.LIVE ? byBoth : 0,
                    DataScheduling.minRunning(view, specOfSet, stopping.getLast()).orElse(0));
        };
    }

    private String describe(List<Long> unready) {
        LongStream empty = LongStream.rangeClosed(1, replicas()).filter(slot -> !slots.containsKey(slot))
                .limit(replicas() - slots.size());
        long further = unready.size() + replicas() - slots.size() - NAMED_SLOTS;
        return Stream.concat(unready.stream(), empty.boxed()).limit(NAMED_SLOTS)
                .map(slot -> name() + "." + slot + " " + condition(slots.getOrDefault(slot, List.of())))
                .collect(Collectors.joining("; ", "", further > 0 ? "; " + further + " more are not ready" : ""));
    }

    private String condition(List<Task> slot) {
        Task task = slot.stream().max(Comparator.comparing(one -> one.getStatus().getStateValue())).orElse(null);
        if (task == null) {
            return "has no task";
        }
        if (DataScheduling.isStopped(view, task)) {
            return "is stopped";
        }
        if (DataScheduling.isPaused(view, task)) {
            return "is paused for a backup";
        }
        if (task.getNodeId().isEmpty()) {
            return "has no node";
        }
        if (nodeState(task) != NodeStatus.State.READY) {
            return "is on " + DataNodes.name(view, task.getNodeId()) + ", which is " + nodeState(task);
        }
        return switch (TaskConditions.of(view, task)) {
            case UNCONFIRMED, KEPT, KEPT_IDLE, LOST -> "has no current status";
            case UNREADY -> "fails its readiness probe";
            case WAITING, STARTING, EVICTED, WITHDRAWN, STOPPING, ENDED -> "does not run";
            case READY, STANDBY -> "is ready";
        };
    }

    private NodeStatus.State nodeState(Task task) {
        return view.get(Table.NODES, task.getNodeId()) instanceof Node node ? node.getStatus().getState()
                : NodeStatus.State.DOWN;
    }

    private String name() {
        return service.getSpec().getAnnotations().getName();
    }
}
