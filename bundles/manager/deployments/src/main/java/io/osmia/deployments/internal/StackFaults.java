package io.osmia.deployments.internal;

import io.osmia.availability.TaskConditions;
import io.osmia.model.Ownership;
import io.osmia.model.StopCause;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.TaskStates;
import io.osmia.settings.MaxUnavailable;
import io.osmia.settings.UpdateTimes;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.StoredDeploymentOrBuilder;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The faults around a deployment that are not its own, in one state of the store: lost machines, and stops by others (rule 3.18.10). */
final class StackFaults {
    /** @param version of the store, at which it has shown */
    record Event(long version, String text) {}

    /** A former version that crashes without its database is up for some seconds too. */
    private static final Duration STEADY = Duration.ofMinutes(1);

    /** How much longer than after an update a task may need after an outage: a database replays its log then. */
    private static final Duration RECOVERY = Duration.ofHours(1);

    private final DeploymentParts parts;
    private final View view;
    private final Set<String> suspects;
    private final Set<String> needed;

    /** Many files have no depends_on, so these are all services of the stack. */
    private final List<Service> services;

    StackFaults(DeploymentParts parts, View view, StoredDeploymentOrBuilder stored) {
        this.parts = parts;
        this.view = view;
        this.suspects = new TreeSet<>(Suspects.of(stored));
        this.needed = Specs.withDependencies(view, suspects);
        this.services = around(view, stored.getDeployment().getStack(), needed);
    }

    /** The services of the stack and those with these names, apart from jobs. */
    static List<Service> around(View view, String stack, Set<String> needed) {
        return view.find(Table.SERVICES, By.ALL).stream().filter(service -> needed.contains(name(service))
                || (!stack.isEmpty() && Ownership.stack(service.getSpec().getAnnotations()).equals(stack)))
                .filter(service -> !ConvergenceRules.isJob(service)).toList();
    }

    /** The newest loss of a task. Its clients may fail for a moment, even if other replicas remain. */
    Optional<Event> newestEvent() {
        return services.stream()
                .flatMap(service -> tasks(service).stream().flatMap(task -> event(service, task).stream()))
                .max(Comparator.comparingLong(Event::version));
    }

    private Optional<Event> event(Service service, Task task) {
        long version = task.getMeta().getVersion().getIndex();
        if (isCutOff(task)) {
            long ofNode = view.get(Table.NODES, task.getNodeId()) instanceof Node node
                    ? node.getMeta().getVersion().getIndex()
                    : 0;
            return Optional
                    .of(new Event(Math.max(version, ofNode),
                            TaskFacts.name(task, service) + " was on a node that went down"));
        }
        // The end that a returning node reports is long past, and so is that of a task whose slot is being removed.
        boolean isOld = task.getDesiredState() == TaskState.REMOVE
                || (StopCause.NODE_LOST.explains(task) && TaskStates.dead(task));
        return foreignCause(service, task).filter(_ -> !isOld)
                .map(cause -> new Event(version, TaskFacts.name(task, service) + " was stopped by " + cause.text()));
    }

    private boolean isCutOff(Task task) {
        return switch (TaskConditions.of(view, task)) {
            case KEPT, KEPT_IDLE, LOST, WITHDRAWN -> true;
            case WAITING, STARTING, UNREADY, READY, STANDBY, UNCONFIRMED, EVICTED, STOPPING, ENDED -> false;
        };
    }

    private Optional<StopCause> foreignCause(Service service, Task task) {
        return StopCause.of(task).filter(cause -> switch (cause) {
            case NODE_LOST, INTERRUPTION, DRAIN, DRAIN_WITHOUT_ROOM, SLOT_COMMAND, VOLUME_MOVE, BACKUP,
                    UNATTENDED_BACKUP, DATA_REPLACED ->
                true;
            case UPDATE, UNATTENDED_UPDATE, ROLLBACK, REBALANCE ->
                needed.contains(name(service)) && !suspects.contains(name(service));
            case PREEMPTION, REMOVAL, CANCELLED, DISCARDED, RUN_ENDED, UNSUITABLE, NODE_FAULT, OWN_END -> false;
        });
    }

    /** The names of the services that cannot serve because of such a fault. */
    List<String> away() {
        return services.stream().filter(service -> hasTooFewTasks(service) && isKeptAway(service))
                .map(StackFaults::name).toList();
    }

    private boolean hasTooFewTasks(Service service) {
        long replicas = service.getSpec().getReplicated().getReplicas();
        long quorum = MaxUnavailable.find(service.getSpec()).map(most -> replicas - most.of(replicas))
                .orElse(1L);
        return tasks(service).stream().filter(task -> TaskConditions.of(view, task).isUp()).count() < Math.max(1,
                quorum);
    }

    /** An unchanged service may take long to recover. With a changed one, that could be the flaw of its version. */
    private boolean isKeptAway(Service service) {
        if (new LostNodes(parts.tasks(view, service)).awaited().isPresent()) {
            return true;
        }
        if (suspects.contains(name(service))) {
            return false;
        }
        Optional<StopCause> cause = tasks(service).stream().filter(task -> StopCause.of(task).isPresent())
                .max(TaskStates.BY_CREATION).flatMap(last -> foreignCause(service, last));
        return cause.isPresent() && tasks(service).stream()
                .filter(task -> TaskFacts.isAlive(task) && !TaskConditions.of(view, task).isUp())
                .anyMatch(task -> !isOverdue(service, task, cause.get()));
    }

    /** Whether the task has had its time to get ready. A broken service must not hold up the verdicts of its stack for ever. */
    private boolean isOverdue(Service service, Task task, StopCause cause) {
        boolean isUpdate = cause == StopCause.UPDATE || cause == StopCause.UNATTENDED_UPDATE
                || cause == StopCause.ROLLBACK;
        boolean isComingUp = switch (TaskConditions.of(view, task)) {
            case STARTING, UNREADY -> true;
            case WAITING -> isUpdate; // a drain, a backup or a move may take any time
            case READY, STANDBY, UNCONFIRMED, KEPT, KEPT_IDLE, LOST, EVICTED, WITHDRAWN, STOPPING, ENDED -> false;
        };
        UpdateTimes times = new UpdateTimes(service.getSpec(), true);
        Duration limit = times.deadline().orElse(RECOVERY).plus(isUpdate ? times.pauses() : RECOVERY);
        return isComingUp && Times.of(task.getMeta().getUpdatedAt()).plus(limit).isBefore(parts.access().clock().now());
    }

    /** Before the first write: the services that are away, if the former version neither depends on them nor fails without them. */
    List<String> notNeeded() {
        Instant steadySince = parts.access().clock().now().minus(STEADY);
        boolean runs = services.stream().filter(service -> suspects.contains(name(service)))
                .allMatch(service -> tasks(service).stream()
                        .anyMatch(task -> TaskConditions.of(view, task).isUp()
                                && TaskStates.created(task).isBefore(steadySince)));
        return runs ? away().stream().filter(name -> !needed.contains(name)).toList() : List.of();
    }

    /** The nodes with wanted tasks, apart from those that are known to be lost. */
    List<Node> nodes() {
        return services.stream().flatMap(service -> tasks(service).stream()).filter(TaskFacts::isWanted)
                .map(Task::getNodeId).distinct()
                .flatMap(id -> Stream.ofNullable(view.get(Table.NODES, id))).filter(node -> !TaskStates.down(node))
                .toList();
    }

    private List<Task> tasks(Service service) {
        return view.find(Table.TASKS, By.service(service.getId()));
    }

    private static String name(Service service) {
        return service.getSpec().getAnnotations().getName();
    }
}
