package io.osmia.monitoring.internal;

import io.osmia.model.TaskFacts;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.Unobserved;
import io.osmia.wire.osmia.TaskCounts;
import io.osmia.wire.swarmkit.Meta;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the tasks add up to, for the cluster, each node and each service. It is kept current task by task. Not thread-safe. */
final class TaskIndex {

    static final Comparator<Task> BY_END = Comparator.comparing(TaskFacts::reported).thenComparing(Task::getId);

    record ServiceName(String id, String name) {}

    static final class OfNode {
        final Tally tally = new Tally();
        final Map<ServiceName, Tally> services = new HashMap<>();
        long nanoCpus;
        long memoryBytes;
        private int stored;
    }

    static final class OfService {
        final Tally tally = new Tally();

        /** By id, the tasks that have not started and give a reason. */
        final SortedMap<String, Task> held = new TreeMap<>();

        /** By id, the other tasks that should run and do not yet, in the order of their last change. */
        final SequencedMap<String, Task> starting = new LinkedHashMap<>();

        /** By id, the tasks that should run, and whose end no executor would notice. */
        final SortedMap<String, Task> unobserved = new TreeMap<>();
        /** By id, the running tasks that fail their readiness probe, in the order of their last change. */
        final SequencedMap<String, Task> unready = new LinkedHashMap<>();
        /** By id, the tasks that their nodes should stop. */
        final SortedMap<String, Task> stopping = new TreeMap<>();

        /** By id, the tasks that have failed, were rejected or have ended to be restarted, also those that are only history. */
        final Map<String, Task> failures = new HashMap<>();

        /** By slot, the last failures that a short task history has dropped. */
        final Map<String, List<Task>> reaped = new HashMap<>();
        private int stored;

        /** Of the task that has changed last. */
        private Meta latest = Meta.getDefaultInstance();

        /** Depends on the task alone, so that a task leaves the group that it has entered. */
        private Optional<Map<String, Task>> groupOf(Task task) {
            if (TaskFacts.isWanted(task) && Unobserved.is(task.getStatus())) {
                return Optional.of(unobserved);
            }
            return switch (ConditionRules.reported(task)) {
                case WAITING, STARTING -> groupBeforeStart(task);
                case UNREADY -> Optional.of(unready);
                case STOPPING -> Optional.of(stopping);
                case ENDED ->
                    hasFailed(task) || TaskFacts.hasEndedEarly(task) ? Optional.of(failures) : Optional.empty();
                case READY, STANDBY, UNCONFIRMED, KEPT, KEPT_IDLE, LOST, EVICTED, WITHDRAWN -> Optional.empty();
            };
        }

        private Optional<Map<String, Task>> groupBeforeStart(Task task) {
            if (!task.getStatus().getErr().isEmpty()) {
                return Optional.of(held);
            }
            return task.getDesiredStateValue() >= TaskState.RUNNING_VALUE ? Optional.of(starting) : Optional.empty();
        }

        Stream<Task> knownFailures() {
            return Stream.concat(failures.values().stream(), reaped.values().stream().flatMap(List::stream));
        }

        boolean hasHistory() {
            return stored > tally.total();
        }

        /** The time of the last change of the service or one of its tasks. */
        Instant lastChange(Service service) {
            return Times.of(later(latest, service.getMeta()).getUpdatedAt());
        }
    }

    private final Tally all = new Tally();
    private final Set<String> downNodes = new HashSet<>();
    private final Map<String, OfNode> nodes = new HashMap<>();
    private final Map<String, OfService> services = new HashMap<>();

    TaskIndex(View view) {
        view.find(Table.TASKS, By.ALL).forEach(task -> add(task, 1));
    }

    /** @param sign 1 to count the task, -1 to undo that */
    void add(Task task, int sign) {
        if (!task.getServiceId().isEmpty()) {
            all.add(task, sign);
            addToService(task, sign);
        }
        if (!task.getNodeId().isEmpty()) {
            addToNode(task, sign);
        }
    }

    private void addToService(Task task, int sign) {
        OfService service = services.computeIfAbsent(task.getServiceId(), _ -> new OfService());
        service.tally.add(task, sign);
        service.groupOf(task).ifPresent(group -> group.compute(task.getId(), (_, _) -> sign > 0 ? task : null));
        service.latest = later(service.latest, task.getMeta());
        service.stored += sign;
        if (service.stored == 0 && service.reaped.isEmpty()) {
            services.remove(task.getServiceId());
        }
    }

    private static Meta later(Meta one, Meta other) {
        return one.getVersion().getIndex() > other.getVersion().getIndex() ? one : other;
    }

    void forgetReaped(String serviceId) {
        service(serviceId).reaped.clear();
        services.computeIfPresent(serviceId, (_, service) -> service.stored == 0 ? null : service);
    }

    /** Remembers a removed task if it may be part of a crash loop. */
    void keepReaped(Task task) {
        if ((hasFailed(task) || TaskFacts.hasEndedEarly(task)) && task.getDesiredState() != TaskState.REMOVE
                && !task.hasJobIteration()) {
            service(task.getServiceId()).reaped.merge(
                    task.getSlot() == 0 ? task.getNodeId() : Long.toString(task.getSlot()),
                    List.of(task),
                    (former, last) -> Stream.concat(last.stream(), former.stream()).limit(CrashLoops.ENDS).toList());
        }
    }

    private void addToNode(Task task, int sign) {
        OfNode node = nodes.computeIfAbsent(task.getNodeId(), _ -> new OfNode());
        if (!task.getServiceId().isEmpty()) { // a container of 'docker run' only reserves
            node.tally.add(task, sign);
            ServiceName service = new ServiceName(task.getServiceId(), task.getServiceAnnotations().getName());
            Tally ofService = node.services.computeIfAbsent(service, _ -> new Tally());
            ofService.add(task, sign);
            if (ofService.total() == 0) {
                node.services.remove(service);
            }
        }
        int state = task.getStatus().getStateValue();
        if (state >= TaskState.ASSIGNED_VALUE && state <= TaskState.RUNNING_VALUE) {
            Resources reserved = task.getSpec().getResources().getReservations();
            node.nanoCpus += sign * reserved.getNanoCpus();
            node.memoryBytes += sign * reserved.getMemoryBytes();
        }
        node.stored += sign;
        if (node.stored == 0) {
            nodes.remove(task.getNodeId());
        }
    }

    static boolean hasFailed(Task task) {
        return task.getStatus().getState() == TaskState.FAILED || task.getStatus().getState() == TaskState.REJECTED;
    }

    static String slot(Service service, Task task) {
        return ConvergenceRules.needsNodes(service) ? task.getNodeId() : Long.toString(task.getSlot());
    }

    /** Returns whether this is a change. */
    boolean setDown(String nodeId, boolean down) {
        return down ? downNodes.add(nodeId) : downNodes.remove(nodeId);
    }

    boolean hasTask(String nodeId, Service service) {
        return node(nodeId).services
                .containsKey(new ServiceName(service.getId(), service.getSpec().getAnnotations().getName()));
    }

    /** By the id of a node that is down, the number of its tasks that count as running. */
    Map<String, Integer> lost(Service service) {
        ServiceName name = new ServiceName(service.getId(), service.getSpec().getAnnotations().getName());
        Map<String, Integer> lost = new HashMap<>();
        for (String id : downNodes) {
            if (node(id).services.get(name) instanceof Tally tally && tally.counts().getRunning() > 0) {
                lost.put(id, tally.counts().getRunning());
            }
        }
        return lost;
    }

    TaskCounts all() {
        return all.counts();
    }

    OfNode node(String id) {
        return Objects.requireNonNullElseGet(nodes.get(id), OfNode::new);
    }

    OfService service(String id) {
        return Objects.requireNonNullElseGet(services.get(id), OfService::new);
    }
}
