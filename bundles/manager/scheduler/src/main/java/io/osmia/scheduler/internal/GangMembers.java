package io.osmia.scheduler.internal;

import io.osmia.model.Succession;
import io.osmia.model.TaskFacts;
import io.osmia.scheduler.internal.preemption.Room;
import io.osmia.settings.Priority;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ReplicatedJob;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The tasks of a service whose strategy places them together.
 *
 * @param stored all of them, also those that have ended
 * @param waiting those that need a node, without the new tasks of a rolling update
 * @param placed those that had room on a node before this round
 */
record GangMembers(Service service, List<Task> stored, List<Task> waiting, List<Task> placed, Predicate<Task> hasRoom) {

    /** The gang that keeps its room comes first: by priority, then by age. */
    private static final Comparator<GangMembers> PRECEDENCE = Comparator.comparing(GangMembers::service,
            Comparator.comparing((Service service) -> Priority.of(service), Comparator.reverseOrder())
                    .thenComparing(service -> Times.of(service.getMeta().getCreatedAt()))
                    .thenComparing(Service::getId));

    static GangMembers of(Round round, Service service) {
        List<Task> stored = round.view.find(Table.TASKS, By.service(service.getId()));
        Predicate<Task> hasRoom = task -> round.tentative.has(task.getId());
        return new GangMembers(service, stored,
                stored.stream().filter(task -> needsNode(task) && task.getStatus().getState() == TaskState.PENDING)
                        .filter(hasRoom.negate()).toList(),
                stored.stream().filter(task -> !task.getNodeId().isEmpty()).filter(hasRoom).toList(), hasRoom);
    }

    private static boolean needsNode(Task task) {
        return TaskFacts.isWanted(task) && task.getNodeId().isEmpty() && Succession.awaitedId(task).isEmpty();
    }

    /** Whether further members are on their way. The orchestrator and the allocator write many tasks in several transactions. */
    boolean areArriving() {
        ReplicatedJob job = service.getSpec().getReplicatedJob();
        long slots = service.getSpec().hasReplicatedJob() ? Math.min(job.getMaxConcurrent(), job.getTotalCompletions())
                : service.getSpec().getReplicated().getReplicas();
        return isBeingReplaced()
                || stored.stream().anyMatch(task -> needsNode(task) && task.getStatus().getState() == TaskState.NEW)
                || stored.stream().filter(this::isOfPresentRun).mapToLong(Task::getSlot).distinct().count() < slots;
    }

    /** An update replaces all tasks of a gang at once while none of them has a node. */
    private boolean isBeingReplaced() {
        UpdateState state = service.getUpdateStatus().getState();
        return placed.isEmpty() && (state == UpdateState.UPDATING || state == UpdateState.ROLLBACK_STARTED)
                && waiting.stream().anyMatch(task -> !task.getSpec().equals(waiting.getFirst().getSpec()));
    }

    private boolean isOfPresentRun(Task task) {
        return task.getDesiredState() != TaskState.REMOVE
                && task.getJobIteration().getIndex() == service.getJobStatus().getJobIteration().getIndex();
    }

    /** The waiting tasks that equal those of the group. Scaling makes a further group of such tasks. */
    List<Task> waitingWith(Group due) {
        Map<String, Task> all = new LinkedHashMap<>();
        Stream.concat(due.tasks().stream().filter(hasRoom.negate()),
                waiting.stream().filter(task -> task.getSpec().equals(due.sample().getSpec())))
                .forEach(task -> all.putIfAbsent(task.getId(), task));
        return List.copyOf(all.values());
    }

    /** Whether the scheduler has found no room for the waiting ones. */
    boolean areRefused() {
        return waiting.stream().anyMatch(task -> !task.getStatus().getErr().isEmpty());
    }

    /** The other gangs that run in part, and give way to this one. Those that are stopping come first, and then the least important. */
    List<GangMembers> yielding(Round round) {
        return round.view.find(Table.TASKS, By.observed(TaskState.PENDING)).stream().map(Task::getServiceId).distinct()
                .flatMap(id -> Stream.ofNullable(round.view.get(Table.SERVICES, id)))
                .filter(other -> StrategyChoice.isGang(round.view, other, round.plugins().current().plugins()))
                .map(other -> of(round, other))
                .filter(other -> PRECEDENCE.compare(this, other) < 0 && other.mayGiveWay(round))
                .sorted(Comparator.comparing((GangMembers other) -> !other.placed.stream().allMatch(Room::isStopping))
                        .thenComparing(PRECEDENCE.reversed()))
                .toList();
    }

    /** Whether the gang runs in part, and has no local data. */
    private boolean mayGiveWay(Round round) {
        return !waiting.isEmpty() && !placed.isEmpty() && !DataScheduling.binds(round.view, placed.getFirst());
    }
}
