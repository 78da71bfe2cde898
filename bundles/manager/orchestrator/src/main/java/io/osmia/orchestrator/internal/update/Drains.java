package io.osmia.orchestrator.internal.update;

import io.osmia.availability.TaskConditions;
import io.osmia.model.StopCause;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.start.RestartRules;
import io.osmia.orchestrator.internal.task.NewTaskSpecs;
import io.osmia.orchestrator.internal.task.SlotCheck;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.orchestrator.internal.task.TaskFactory;
import io.osmia.orchestrator.internal.task.TaskSet;
import io.osmia.settings.ConditionRules;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Moves running tasks away from drained nodes, the replacement first (rule 3.14). The state of a move is in the store:
 * its slot has a leaving task, and a second task once it has begun.
 */
public final class Drains {

    private final SlotCheck check;
    private final TaskFactory tasks;
    private final NewTaskSpecs versions;
    private final RestartRules rules;
    private final PlannedStops stops;

    /** Ids of the services that have leaving tasks. */
    private final SortedSet<String> active = new TreeSet<>();

    private final SortedSet<String> due = new TreeSet<>();

    public Drains(SlotCheck check, TaskFactory tasks, RestartRules rules, PlannedStops stops) {
        this.stops = stops;
        this.check = check;
        this.tasks = tasks;
        this.versions = new NewTaskSpecs(check);
        this.rules = rules;
    }

    /** Whether the task runs on a drained node, and goes on until its replacement runs. */
    public boolean leaves(View view, Service service, Task task) {
        return view.get(Table.NODES, task.getNodeId()) instanceof Node node
                && TaskStates.drained(node)
                && TaskConditions.of(view, task).isWorking()
                && DataScheduling.minRunning(view, service.getSpec(), task).isPresent()
                && rules.wants(service, task);
    }

    public void begin(String serviceId) {
        active.add(serviceId);
        due.add(serviceId);
    }

    /** Called after the service or one of its tasks has changed. */
    public void touched(String serviceId) {
        if (active.contains(serviceId)) {
            due.add(serviceId);
        }
    }

    public void nodeTouched() {
        due.addAll(active);
    }

    /** Ids of the services for which {@link #advance} is due; the caller empties the set. */
    public SortedSet<String> due() {
        return due;
    }

    /** The edits for all steps of the service's moves that are possible now. */
    public List<Edit> advance(View view, String serviceId) {
        active.remove(serviceId);
        return view.get(Table.SERVICES, serviceId) instanceof Service service
                ? TaskSet.all(view, service).stream().flatMap(set -> move(set.view(), set.service()).stream()).toList()
                : List.of();
    }

    private List<Edit> move(View view, Service service) {
        List<Edit> edits = new ArrayList<>();
        List<Task> waiting = new ArrayList<>();
        long moving = 0;
        for (List<Task> slot : SlotTasks.of(view, service).values()) {
            List<Task> leaving = slot.stream()
                    .filter(task -> leaves(view, service, task))
                    .sorted(TaskStates.BY_CREATION)
                    .toList();
            if (leaving.isEmpty()) {
                continue;
            }
            active.add(service.getId());
            Task old = leaving.getFirst();
            Task next = slot.stream()
                    .filter(task -> TaskStates.runnable(task) && !task.getId().equals(old.getId()))
                    .max(TaskStates.BY_CREATION)
                    .orElse(null);
            if (next == null) {
                if (!isGivenUp(view, service, slot, old)) {
                    waiting.add(old);
                }
                continue;
            }
            Optional<StopCause> cause = causeToStop(view, old, next);
            boolean isRetired = cause.isPresent() && stops.retire(view, cause.get(), List.of(old), next, edits);
            if (!isRetired) {
                moving++;
                renew(view, service, next).ifPresent(edits::add);
            }
        }
        long parallelism = UpdateRules.of(service).slotsAtOnce(view, service);
        waiting.stream()
                .limit(Math.clamp(parallelism <= 0 ? TaskDiff.AT_ONCE : parallelism - moving, 0, TaskDiff.AT_ONCE))
                .forEach(old -> edits.add(TaskEdits.create(replacement(view, service, old))));
        return edits;
    }

    /** Empty while the old task waits for its replacement. */
    private static Optional<StopCause> causeToStop(View view, Task old, Task next) {
        if (TaskConditions.of(view, next).isWorking() && TaskStates.BY_UP.compare(next, old) >= 0) {
            return Optional.of(StopCause.DRAIN);
        }
        boolean hasNoNode = next.getStatus().getState() == TaskState.PENDING && !next.getStatus().getErr().isEmpty();
        return hasNoNode ? Optional.of(StopCause.DRAIN_WITHOUT_ROOM) : Optional.empty();
    }

    /** Whether a replacement has failed and the restart policy allows no further attempt with that spec. */
    private boolean isGivenUp(View view, Service service, List<Task> slot, Task old) {
        Task last = slot.stream().max(TaskStates.BY_CREATION).orElse(old);
        return TaskStates.endedByItself(last)
                && !rules.wants(service, last)
                && !check.dirty(view, versions.inPlaceOf(view, service, old), last);
    }

    /** Replaces an outdated replacement, since updates skip its slot and the new spec may be the one that can run. */
    private Optional<Edit> renew(View view, Service service, Task next) {
        return !TaskStates.dead(next) && !ConditionRules.reported(next).isUp()
                && check.dirty(view, versions.inPlaceOf(view, service, next), next)
                        ? Optional.of(
                                TaskEdits.replace(List.of(next), replacement(view, service, next), StopCause.CANCELLED))
                        : Optional.empty();
    }

    private Task replacement(View view, Service service, Task old) {
        return tasks.make(view, versions.inPlaceOf(view, service, old), SlotKey.of(old), TaskState.RUNNING);
    }

    public void clear() {
        active.clear();
        due.clear();
    }
}
