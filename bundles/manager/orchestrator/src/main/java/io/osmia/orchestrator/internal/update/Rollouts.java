package io.osmia.orchestrator.internal.update;

import io.osmia.orchestrator.Revision;
import io.osmia.orchestrator.internal.slot.PlannedStops;
import io.osmia.orchestrator.internal.slot.RolloutRecords;
import io.osmia.orchestrator.internal.slot.SetPolicy;
import io.osmia.orchestrator.internal.slot.SlotFacts;
import io.osmia.orchestrator.internal.slot.SlotObservation;
import io.osmia.orchestrator.internal.slot.SlotQueue;
import io.osmia.orchestrator.internal.slot.SlotWriter;
import io.osmia.orchestrator.internal.slot.UpdateNeed;
import io.osmia.orchestrator.internal.start.StartOrder;
import io.osmia.orchestrator.internal.task.Slot;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.TaskFactory;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.DeadlineQueue;
import io.osmia.store.loop.Edit;
import io.osmia.wire.osmia.Rollout;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the rolling updates, at most one for each service (rules 3.6.1 to 3.6.3). Its memory is an index of their slots, and timers. */
public final class Rollouts {

    /** @param unread the slots that have changed since they were read */
    private record Index(Service service, long rolloutId, RolloutSlots slots, SortedSet<SlotKey> unread) {}

    private final SetPolicy.Parts parts;
    private final TaskFactory tasks;
    private final StartOrder order;
    private final SlotQueue queue;
    private final SortedMap<String, Index> running = new TreeMap<>();
    private final DeadlineQueue deadlines = new DeadlineQueue();

    public Rollouts(SetPolicy.Parts parts, TaskFactory tasks, StartOrder order, SlotQueue queue) {
        this.parts = parts;
        this.tasks = tasks;
        this.order = order;
        this.queue = queue;
    }

    static boolean isUnderWay(Service service) {
        UpdateState state = service.getUpdateStatus().getState();
        return state == UpdateState.UPDATING || state == UpdateState.ROLLBACK_STARTED;
    }

    /** Whether the change of a service begins, ends or changes its update. A new message does not. */
    public static boolean isAffected(Service former, Service service) {
        return former.hasUpdateStatus() != service.hasUpdateStatus()
                || former.getUpdateStatus().getState() != service.getUpdateStatus().getState()
                || !RolloutRecords.begun(former, 0).equals(RolloutRecords.begun(service, 0));
    }

    public boolean has(String serviceId) {
        return running.containsKey(serviceId);
    }

    /**
     * Begins the service's rollout if it needs one, and reads its slots.
     *
     * @param slots those that the diff of the service keeps
     */
    public List<Edit> review(View view, Service service, List<Slot> slots, Instant now) {
        if (Revision.isPaused(service)) {
            return drop(view, service.getId());
        }
        SetPolicy policy = SetPolicy.all(view, service, parts, now).getFirst();
        long id = policy.rollout().map(Rollout::getId).orElse(view.version());
        if (policy.rollout().isEmpty() && !isUnderWay(service) && slots.stream()
                .noneMatch(slot -> parts.check().dirty(view, service, slot)
                        && UpdateNeed.of(policy.slot(slot.key())).isOpen())) {
            return drop(view, service.getId());
        }
        SortedSet<SlotKey> keys = new TreeSet<>(slots.stream().map(Slot::key).toList());
        running.put(service.getId(), new Index(service, id, new RolloutSlots(), keys));
        deadlines.set(service.getId(), now);
        if (policy.rollout().isPresent()) {
            return List.of();
        }
        return Stream.concat(keys.stream().flatMap(key -> RolloutEdits.adopt(policy.slot(key), id).stream()),
                Stream.of(RolloutEdits.begin(service, id))).toList();
    }

    /** Abandons the rollout of a service; the tasks that it has created stay. */
    public List<Edit> drop(View view, String serviceId) {
        running.remove(serviceId);
        deadlines.remove(serviceId);
        return RolloutRecords.ROLLOUTS.get(view, serviceId).getId() == 0 ? List.of()
                : List.of(RolloutEdits.remove(serviceId));
    }

    /** The edits that store the progress of the slot's new task. */
    public static List<Edit> observe(SlotFacts facts) {
        return facts.wanted().stream().flatMap(task -> SlotObservation.of(facts, task).stream())
                .map(RolloutEdits::observe).toList();
    }

    public void slotChanged(SlotKey key, Instant now) {
        if (running.get(key.service()) instanceof Index index) {
            index.unread().add(key);
            deadlines.set(key.service(), now);
        }
    }

    /** Nodes and records decide what the gate says, and whether a slot is stopped. */
    public void surroundingsChanged(Instant now) {
        running.forEach((id, index) -> {
            index.slots().busy().forEach((key, taken) -> {
                if (!taken.progress().hasSince()) {
                    queue.mark(key);
                }
            });
            deadlines.set(id, now);
        });
    }

    /** The edits of the rollouts whose slots have changed or whose time has come. */
    public List<Edit> advance(View view, Instant now) {
        List<Edit> edits = new ArrayList<>();
        for (String id : deadlines.takeAllDue(now)) {
            // After a change of the service, its review comes first.
            if (running.get(id) instanceof Index index && view.get(Table.SERVICES, id) instanceof Service service
                    && service.getSpec().equals(index.service().getSpec())) {
                SetPolicy policy = SetPolicy.all(view, service, parts, now).getFirst();
                if (policy.rollout().filter(rollout -> rollout.getId() == index.rolloutId()).isPresent()) {
                    edits.addAll(advance(policy, index));
                }
            }
        }
        return edits;
    }

    private List<Edit> advance(SetPolicy policy, Index index) {
        index.unread().forEach(key -> index.slots().read(policy.slot(key)));
        index.unread().clear();
        RolloutStep step = new RolloutStep(policy, index.slots(), new SlotWriter(tasks, new PlannedStops()));
        step.run(order).ifPresent(next -> deadlines.set(index.service().getId(), next));
        index.unread().addAll(step.admitted);
        return step.edits;
    }

    public @Nullable Instant deadline() {
        return deadlines.first();
    }
}
