package io.osmia.orchestrator.internal.update;

import io.osmia.availability.TaskConditions;
import io.osmia.model.StopCause;
import io.osmia.orchestrator.Revision;
import io.osmia.orchestrator.internal.start.RestartSupervisor;
import io.osmia.orchestrator.internal.task.Slot;
import io.osmia.orchestrator.internal.task.SlotCheck;
import io.osmia.orchestrator.internal.task.TaskFactory;
import io.osmia.store.View;
import io.osmia.store.loop.DeadlineQueue;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The updates under way, at most one per service (rules 3.6.1 to 3.6.3). */
public final class Updates {

    private final SlotCheck check;
    private final TaskFactory tasks;
    private final RestartSupervisor restarts;
    private final UpdateHolds holds;
    private final Consumer<String> review;
    private final SortedMap<String, RollingUpdate> running = new TreeMap<>();
    private final DeadlineQueue deadlines = new DeadlineQueue();

    /**
     * @param review gets the id of each service whose slots are all done, so that {@link #update} is called once more
     *     for it
     */
    public Updates(SlotCheck check, TaskFactory tasks, RestartSupervisor restarts, UpdateHolds holds,
            Consumer<String> review) {
        this.holds = holds;
        this.review = review;
        this.check = check;
        this.tasks = tasks;
        this.restarts = restarts;
    }

    /** Starts, continues or replaces the service's update, depending on its outdated slots. */
    public List<Edit> update(View view, Service service, List<Slot> slots, Instant now) {
        RollingUpdate current = running.get(service.getId());
        UpdateState state = service.getUpdateStatus().getState();
        if (Revision.isPaused(service)) {
            drop(service.getId());
            return List.of();
        }
        List<Slot> dirty = slots.stream()
                .filter(s -> check.dirty(view, service, s) && !holds.skips(view, service, s, now))
                .sorted(Comparator.comparing(Slot::key))
                .toList();
        if (current != null && current.continues(service)) {
            current.follow(view, service, dirty);
            deadlines.set(service.getId(), now);
            return begun(service, current);
        }
        drop(service.getId());
        boolean takesOver =
                current == null && (state == UpdateState.UPDATING || state == UpdateState.ROLLBACK_STARTED);
        if (dirty.isEmpty() && !takesOver) {
            return settle(service, state);
        }
        RollingUpdate update = new RollingUpdate(view, service, dirty, new UpdateParts(check, tasks, restarts, holds));
        if (current != null) {
            update.inherit(view, current);
        }
        // Also when an update is replaced: a slot that waited there may be up to date now, but not running yet.
        update.adopt(view, slots);
        if (takesOver) {
            update.resume(view, slots, now);
        }
        running.put(service.getId(), update);
        deadlines.set(service.getId(), now);
        return begun(service, update);
    }

    /**
     * Updates skip a slot whose task is kept on a lost node, but each promotion can add a canary to it. Stops the outdated ones
     * once an up-to-date one runs (rule 3.16.8).
     */
    public List<Edit> retireFormerCanaries(View view, Service service, List<Slot> slots, Instant now) {
        List<Edit> edits = new ArrayList<>();
        for (Slot slot : slots) {
            if (slot.tasks().size() > 2
                    && slot.tasks().stream().anyMatch(task -> holds.lost().keeps(view, task, now))) {
                List<Task> former = slot.tasks().stream()
                        .filter(task -> check.dirty(view, service, task) && !holds.lost().keeps(view, task, now))
                        .toList();
                check.clean(view, service, slot)
                        .filter(task -> TaskConditions.of(view, task).isUp())
                        .ifPresent(task -> holds.stops().retire(view, StopCause.UPDATE, former, task, edits));
            }
        }
        return edits;
    }

    /** Whether the last update or rollback has completed. Slots that it skipped, or whose new task failed, may still be outdated. */
    public static boolean hasCompleted(Service service) {
        UpdateState state = service.getUpdateStatus().getState();
        return state == UpdateState.COMPLETED || state == UpdateState.ROLLBACK_COMPLETED;
    }

    private static List<Edit> settle(Service service, UpdateState state) {
        return switch (state) {
            case UPDATING -> List.of(UpdateReport.completed(service, false));
            case ROLLBACK_STARTED -> List.of(UpdateReport.completed(service, true));
            default -> List.of();
        };
    }

    /** The removal of second tasks gets no status, since a new leader would take it for an update of the spec (rule 3.6.9). */
    private static List<Edit> begun(Service service, RollingUpdate update) {
        return service.hasUpdateStatus() || !update.changesTasks() ? List.of() : List.of(UpdateReport.begun(service));
    }

    /** Advances the update of a task's service after the task was changed or removed. */
    public void taskTouched(View view, Task task, Instant now) {
        RollingUpdate update = running.get(task.getServiceId());
        if (update != null) {
            update.observe(view, task, now);
            deadlines.set(task.getServiceId(), now);
        }
    }

    /** Advances the updates whose tasks have changed or whose deadline has passed, and returns their edits. */
    public List<Edit> due(View view, Instant now) {
        List<Edit> edits = new ArrayList<>();
        for (String id = deadlines.takeDue(now); id != null; id = deadlines.takeDue(now)) {
            RollingUpdate update = running.get(id);
            if (update != null) {
                edits.addAll(update.advance(view, now));
                schedule(id, update);
                if (update.asksForReview()) {
                    review.accept(id);
                }
            }
        }
        return edits;
    }

    private void schedule(String id, RollingUpdate update) {
        Instant deadline = update.deadline();
        if (update.over()) {
            running.remove(id);
        } else if (deadline != null) {
            deadlines.set(id, deadline);
        }
    }

    /** Abandons the update of a service; the tasks that it has created stay. */
    public void drop(String serviceId) {
        running.remove(serviceId);
        deadlines.remove(serviceId);
    }

    public @Nullable Instant deadline() {
        return deadlines.first();
    }

    public void clear() {
        running.clear();
        deadlines.clear();
    }
}
