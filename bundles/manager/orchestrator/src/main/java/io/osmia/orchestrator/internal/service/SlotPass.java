package io.osmia.orchestrator.internal.service;

import io.osmia.model.StopCause;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.slot.PlannedStops;
import io.osmia.orchestrator.internal.slot.RolloutRecords;
import io.osmia.orchestrator.internal.slot.SetPolicy;
import io.osmia.orchestrator.internal.slot.SlotFacts;
import io.osmia.orchestrator.internal.slot.SlotPlan;
import io.osmia.orchestrator.internal.slot.SlotPlanner;
import io.osmia.orchestrator.internal.slot.SlotQueue;
import io.osmia.orchestrator.internal.slot.SlotWriter;
import io.osmia.orchestrator.internal.slot.UpdateNeed;
import io.osmia.orchestrator.internal.slot.UpdateRules;
import io.osmia.orchestrator.internal.start.StartOrder;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.task.TaskFactory;
import io.osmia.orchestrator.internal.update.Rollouts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Has the {@link SlotPlanner} decide for the slots that commits and timers have marked. */
final class SlotPass {

    final SlotQueue queue = new SlotQueue();
    final Rollouts rollouts;

    private final SetPolicy.Parts parts;
    private final TaskFactory tasks;
    private final Predicate<ServiceSpec> owns;
    private final Consumer<String> review;
    /** The slots of the present pass. */
    private List<SlotKey> due = List.of();

    /** @param review gets the id of a service that has to begin an update, or whose diff may refill a slot */
    SlotPass(SetPolicy.Parts parts, TaskFactory tasks, StartOrder order, Predicate<ServiceSpec> owns,
            Consumer<String> review) {
        this.parts = parts;
        this.tasks = tasks;
        this.owns = owns;
        this.review = review;
        this.rollouts = new Rollouts(parts, tasks, order, queue);
    }

    /** Marks the slot after a change of its task, unless nothing can follow from that. */
    void taskTouched(View view, Service service, Task task) {
        SlotKey key = SlotKey.of(service, task);
        queue.taskChanged(service.getId());
        if (queue.isOpen(key) || rollouts.has(service.getId()) || needsDecision(view, task)) {
            queue.mark(key);
        }
    }

    private static boolean needsDecision(View view, Task task) {
        return TaskStates.runnable(task) && (TaskStates.dead(task) || TaskStates.desires(task, TaskState.READY)
                || TaskStates.onInvalidNode(view, task) || StopCause.PREEMPTION.explains(task)
                || DataScheduling.hasStaleClaim(view, task));
    }

    /** The node's state and labels decide whether its tasks may stay, and whether they are outdated. */
    void nodeTouched(View view, String nodeId) {
        for (Task task : view.find(Table.TASKS, By.node(nodeId))) {
            if (owner(view, task.getServiceId()).orElse(null) instanceof Service service && TaskStates.runnable(task)
                    && (rollouts.has(service.getId()) || needsDecision(view, task)
                            || parts.check().dirty(view, service, task)
                            || SlotPlanner.hasNoteOfNode(task))) {
                queue.mark(SlotKey.of(service, task));
            }
        }
    }

    /** For a new leader, and after a change of the service. */
    void markAll(View view, Service service) {
        SlotTasks.of(view, service).forEach((key, slot) -> {
            if (slot.stream().filter(TaskStates::runnable).count() > 1
                    || slot.stream()
                            .anyMatch(task -> needsDecision(view, task)
                                    || (TaskStates.runnable(task) && SlotPlanner.hasNoteOfNode(task)))
                    || (service.hasUpdateStatus() && RolloutRecords.of(view, service).isPresent())) {
                queue.mark(key);
            }
        });
    }

    void markEvicted(View view) {
        for (String id : DataScheduling.evicted(view)) {
            if (view.get(Table.TASKS, id) instanceof Task task) {
                owner(view, task.getServiceId()).ifPresent(service -> queue.mark(SlotKey.of(service, task)));
            }
        }
    }

    /** Begins a pass: stores the progress of updates, before a failed task is replaced. */
    List<Edit> observe(View view, Instant now) {
        due = queue.takeDue(now);
        List<Edit> edits = new ArrayList<>();
        forEachDue(view, now, (policy, key) -> {
            if (policy.rollout().isPresent()) {
                edits.addAll(Rollouts.observe(policy.slot(key)));
            }
        });
        return edits;
    }

    List<Edit> decide(View view, Instant now) {
        List<Edit> edits = new ArrayList<>();
        SlotWriter writer = new SlotWriter(tasks, new PlannedStops());
        forEachDue(view, now, (policy, key) -> {
            SlotFacts facts = policy.slot(key);
            SlotPlan plan = writer.write(facts, SlotPlanner.decide(facts, false), edits);
            queue.planned(key, plan);
            if (plan.vacates(facts) && facts.takesTasks() && UpdateRules.of(policy.service).rollback()) {
                // A rollback refills a slot that the restart policy gives up (rule 3.1.1).
                review.accept(key.service());
            }
            if (rollouts.has(key.service())) {
                rollouts.slotChanged(key, now);
            } else if (policy.mayRoll() && UpdateNeed.of(facts).isOpen()) {
                review.accept(key.service());
            }
        });
        due = List.of();
        return edits;
    }

    /** The slots are sorted by their services. */
    private void forEachDue(View view, Instant now, BiConsumer<SetPolicy, SlotKey> step) {
        String serviceId = "";
        List<SetPolicy> sets = List.of();
        for (SlotKey key : due) {
            if (!key.service().equals(serviceId)) {
                serviceId = key.service();
                sets = owner(view, serviceId).map(service -> SetPolicy.all(view, service, parts, now))
                        .orElse(List.of());
            }
            sets.forEach(policy -> step.accept(policy, key));
        }
    }

    private Optional<Service> owner(View view, String serviceId) {
        return Optional.ofNullable(view.get(Table.SERVICES, serviceId)).filter(service -> owns.test(service.getSpec()));
    }
}
