package io.osmia.data;

import io.osmia.model.Displacement;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.TaskReadiness;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Interruptions;
import io.osmia.wire.Unconfirmed;
import io.osmia.wire.Unobserved;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Collection;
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

/**
 * Decides whether a planned stop leaves enough replicas of a service ready (rule 3.19). Ask in the transaction that stops or evicts
 * the tasks: otherwise two loops could both take the last replica that may go.
 */
public final class StopGate {

    public enum Origin {
        /** A user has asked for the stop. Only {@code osmia.max-unavailable} limits it. */
        COMMAND,
        /** The cluster has chosen the time. {@code osmia.min-running} limits it too. */
        UNATTENDED
    }

    private static final int NAMED_SLOTS = 3;

    private final View view;
    private final Service service;
    private final Set<String> evicted;
    private final long wantedReplicas;
    /** The wanted tasks by slot, without the second set of a staged update, which a rollback may discard at any time. */
    private final SortedMap<Long, List<Task>> slots = new TreeMap<>();

    private StopGate(View view, Service service) {
        this.view = view;
        this.service = service;
        this.evicted = new TreeSet<>(DataScheduling.evicted(view));
        StagedUpdate staged = RecordKind.STAGED_UPDATE.get(view, service.getId());
        boolean unpromoted =
                staged.getPhase() == StagedUpdate.Phase.CANARY || staged.getPhase() == StagedUpdate.Phase.PREVIEW;
        this.wantedReplicas =
                (unpromoted ? service.getPreviousSpec() : service.getSpec()).getReplicated().getReplicas();
        for (Task task : view.find(Table.TASKS, By.service(service.getId()))) {
            if (TaskFacts.isWanted(task) && TaskRole.of(staged, task) == TaskRole.LIVE) {
                slots.computeIfAbsent(task.getSlot(), _ -> new ArrayList<>()).add(task);
            }
        }
    }

    /** Whether such stops can have to wait. The tasks of other services pass the gate without being counted. */
    public static boolean limits(ServiceSpec spec, Origin origin) {
        return ServiceSettings.MAX_UNAVAILABLE.find(spec).isPresent()
                || (origin == Origin.UNATTENDED && ServiceSettings.MIN_RUNNING.find(spec).isPresent());
    }

    /**
     * Why the tasks may not all be stopped now, such as "db needs 2 of 3 replicas ready, and db.3 is on node gamma, which is DOWN".
     *
     * @param tasks of any services
     */
    public static Optional<String> veto(View view, Collection<Task> tasks, Origin origin) {
        for (String id : new TreeSet<>(tasks.stream().filter(TaskReadiness::passes).map(Task::getServiceId).toList())) {
            if (view.get(Table.SERVICES, id) instanceof Service service && limits(service.getSpec(), origin)) {
                Optional<String> veto = new StopGate(view, service)
                        .veto(new TreeSet<>(tasks.stream().map(Task::getId).toList()), origin);
                if (veto.isPresent()) {
                    return veto;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> veto(Set<String> stopping, Origin origin) {
        long remaining = 0;
        long stopped = 0;
        List<Long> missing = new ArrayList<>();
        for (Map.Entry<Long, List<Task>> slot : slots.entrySet()) {
            if (slot.getValue().stream().anyMatch(task -> !stopping.contains(task.getId()) && isReady(task))) {
                remaining++;
            } else if (slot.getValue().stream().anyMatch(task -> stopping.contains(task.getId()) && mayBeReady(task))) {
                stopped++;
            } else {
                missing.add(slot.getKey());
            }
        }
        if (stopped == 0 || remaining >= required(origin)) {
            return Optional.empty();
        }
        return Optional.of(name() + " needs " + required(origin) + " of " + replicas() + " replicas ready, and "
                + (stopped > replicas() - required(origin) ? stopped + " would stop together" : describe(missing)));
    }

    /** Surplus slots count until they are removed: they may be the ones that are ready. */
    private long replicas() {
        return Math.max(wantedReplicas, slots.size());
    }

    private long required(Origin origin) {
        long replicas = replicas();
        long byMaximum = ServiceSettings.MAX_UNAVAILABLE.find(service.getSpec())
                .map(most -> replicas - most.of(replicas)).orElse(0L);
        if (origin == Origin.COMMAND) {
            return byMaximum;
        }
        // One replica may always go, or a service with the minimum 100% would never be saved or updated.
        long byMinimum =
                ServiceSettings.MIN_RUNNING.find(service.getSpec()).map(least -> least.tasks(replicas)).orElse(0L);
        return Math.max(byMaximum, Math.min(byMinimum, replicas - 1));
    }

    private boolean isReady(Task task) {
        return mayBeReady(task) && hasCurrentStatus(view, task);
    }

    /** All nodes are UNKNOWN to a new leader. Their tasks do not count as ready, but must not be stopped as unready ones either. */
    private boolean mayBeReady(Task task) {
        return TaskReadiness.passes(task) && !isStopping(task) && nodeState(task) != NodeStatus.State.DOWN;
    }

    /** Whether the task's node is READY, observes the task, and has reported it in its present session. */
    public static boolean hasCurrentStatus(View view, Task task) {
        return view.get(Table.NODES, task.getNodeId()) instanceof Node node
                && node.getStatus().getState() == NodeStatus.State.READY
                && !Unconfirmed.is(task.getStatus()) && !Unobserved.is(task.getStatus());
    }

    private boolean isStopping(Task task) {
        return evicted.contains(task.getId()) || Displacement.isVictim(task)
                || Interruptions.isWithdrawn(task.getStatus());
    }

    private NodeStatus.State nodeState(Task task) {
        return view.get(Table.NODES, task.getNodeId()) instanceof Node node ? node.getStatus().getState()
                : NodeStatus.State.DOWN;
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
        if (task.getNodeId().isEmpty()) {
            return "has no node";
        }
        if (nodeState(task) != NodeStatus.State.READY) {
            return "is on " + DataNodes.name(view, task.getNodeId()) + ", which is " + nodeState(task);
        }
        if (!hasCurrentStatus(view, task)) {
            return "has no current status";
        }
        return TaskFacts.isRunning(task) && !isStopping(task) ? "fails its readiness probe" : "does not run";
    }

    private String name() {
        return service.getSpec().getAnnotations().getName();
    }
}
