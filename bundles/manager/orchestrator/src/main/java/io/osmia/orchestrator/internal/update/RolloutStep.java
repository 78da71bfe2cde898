package io.osmia.orchestrator.internal.update;

import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.ServiceStops;
import io.osmia.orchestrator.internal.slot.SetPolicy;
import io.osmia.orchestrator.internal.slot.SlotFacts;
import io.osmia.orchestrator.internal.slot.SlotPlan;
import io.osmia.orchestrator.internal.slot.SlotPlanner;
import io.osmia.orchestrator.internal.slot.SlotWriter;
import io.osmia.orchestrator.internal.slot.UpdateNeed;
import io.osmia.orchestrator.internal.slot.UpdateRules;
import io.osmia.orchestrator.internal.start.StartOrder;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.MaxUnavailable;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Rollout;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One step of a rolling update: its verdict, or the next slots (rules 3.6.5 to 3.6.7). */
final class RolloutStep {

    /** How long a task of a limited service may be unready during an update, before that makes it the next to be replaced. */
    private static final Duration LAPSE = Duration.ofSeconds(15);

    private final View view;
    private final Service service;
    private final SetPolicy policy;
    private final Rollout rollout;
    private final UpdateRules rules;
    private final RolloutSlots slots;
    private final SlotWriter writer;
    private final Instant now;

    final List<Edit> edits = new ArrayList<>();
    final List<SlotKey> admitted = new ArrayList<>();

    private Optional<Instant> lapseEnds = Optional.empty();

    RolloutStep(SetPolicy policy, RolloutSlots slots, SlotWriter writer) {
        this.view = policy.view;
        this.service = policy.service;
        this.now = policy.now;
        this.policy = policy;
        this.rollout = policy.rollout().orElseThrow();
        this.rules = UpdateRules.of(service);
        this.slots = slots;
        this.writer = writer;
    }

    /** Returns when time alone calls for the next step. */
    Optional<Instant> run(StartOrder order) {
        if (rollout.getFailures() > rollout.getAcceptedFailures()) {
            edits.add(rules.failsWith(rollout.getFailures(), slots.size())
                    ? RolloutEdits.end(service, UpdateReport.failed(service, rules, rollout.getLastFailedTaskId()))
                    : RolloutEdits.change(service, rollout,
                            stored -> stored.setAcceptedFailures(rollout.getFailures())));
            return Optional.empty();
        }
        Optional<Instant> free = slots.release(rules.delay(), now);
        if (slots.isDone()) {
            return watch();
        }
        if (rollout.hasWatchedSince()) {
            edits.add(RolloutEdits.change(service, rollout, Rollout.Builder::clearWatchedSince));
        }
        admit(order);
        return Stream.concat(free.stream(), lapseEnds.stream()).min(Instant::compareTo);
    }

    /** Takes as many slots as the parallelism, the dependencies and the gate allow, and shows in the status what the update waits for. */
    private void admit(StartOrder order) {
        List<String> vetoes = slots.busy().values().stream().flatMap(taken -> taken.old().stream())
                .flatMap(old -> writer.stops().veto(view, policy.causeOfUpdate(), old).stream()).toList();
        boolean awaitsTask = vetoes.size() < slots.busy().size();
        Optional<String> veto = vetoes.stream().findFirst();
        if (mayAdmit(vetoes.size())) {
            if (dependency(order).orElse(null) instanceof String reason) {
                UpdateReport.waiting(view, service, UpdateCode.AWAITING_DEPENDENCY, reason).ifPresent(edits::add);
                return;
            }
            boolean limited = new ServiceStops(view, service.getId()).isLimited();
            do {
                veto = take(slots.next(view, limited));
            } while (veto.isEmpty() && mayAdmit(vetoes.size()));
        }
        String reason =
                veto.filter(_ -> !awaitsTask && admitted.isEmpty()).map("waiting for replicas: "::concat).orElse("");
        UpdateReport.waiting(view, service, UpdateCode.AWAITING_REPLICAS, reason).ifPresent(edits::add);
    }

    /** @param blocked the slots that wait at the gate; they give way to the unready slots for which they may be waiting */
    private boolean mayAdmit(int blocked) {
        if (!slots.hasWaiting()) {
            return false;
        }
        long most = rules.slotsAtOnce(view, service);
        int inProgress = slots.busy().size() + admitted.size() - (slots.hasIdle() ? blocked : 0);
        return most == 0 || Long.compareUnsigned(inProgress, most) < 0 || policy.waitsAsGang()
                || (slots.hasFailing() && mayLackQuorum());
    }

    /** Whether the new tasks may be unready only because the other members are. They then hold up no unready slot (rule 3.19.4). */
    private boolean mayLackQuorum() {
        boolean replaces = ServiceSettings.UNREADY.find(service.getSpec()).map("replace"::equals)
                .orElseGet(() -> MaxUnavailable.find(service.getSpec()).isPresent());
        return replaces && admitted.isEmpty()
                && slots.busy().entrySet().stream()
                        .allMatch(slot -> ConditionRules.reported(slot.getValue().task()) == TaskCondition.UNREADY
                                && !RolloutSlots.hasReadyTask(SlotTasks.wanted(view, slot.getKey())));
    }

    /** Rule 3.12.3. */
    private Optional<String> dependency(StartOrder order) {
        return service.getUpdateStatus().getState() != UpdateState.UPDATING || rollout.getRebalance() ? Optional.empty()
                : order.reason(view, service);
    }

    /** Returns the veto of the gate. A candidate is only prepared if its old task could stop now. */
    private Optional<String> take(SlotKey key) {
        SlotFacts facts = policy.slot(key);
        if (!(UpdateNeed.of(facts) instanceof UpdateNeed.Admission)) {
            slots.admitted(key); // it has changed, and its commit follows
            return Optional.empty();
        }
        lapseEnds = endOfLapse(facts);
        if (lapseEnds.isPresent()) {
            return Optional.of("a task has just turned unready");
        }
        if (!policy.startsFirst() && facts.wanted().size() == 1
                && writer.stops().veto(view, policy.causeOfUpdate(), facts.wanted().getFirst())
                        .orElse(null) instanceof String veto) {
            return Optional.of(veto);
        }
        SlotPlan plan = writer.write(facts, SlotPlanner.decide(facts, true), edits);
        slots.admitted(key);
        admitted.add(key);
        return Optional.of(plan.reason()).filter(_ -> plan.actions().isEmpty());
    }

    /** The gate lets each unready task stop. One missed probe must not hand a working member to a version that does not get ready. */
    private Optional<Instant> endOfLapse(SlotFacts facts) {
        Instant begun = Times.of(service.getUpdateStatus().getStartedAt());
        return facts.wanted().stream()
                .filter(task -> !rules.rollback() && MaxUnavailable.find(service.getSpec()).isPresent()
                        && !ConditionRules.reported(task).isUp() && TaskFacts.isRunning(task))
                .map(task -> Times.of(task.getMeta().getUpdatedAt()))
                .filter(changed -> changed.isAfter(begun) && !changed.isAfter(now)).map(changed -> changed.plus(LAPSE))
                .filter(now::isBefore).findFirst();
    }

    /** Completes the update when the monitor period after the last slot has passed. */
    private Optional<Instant> watch() {
        if (!rollout.hasWatchedSince() || Times.of(rollout.getWatchedSince()).isAfter(now)) {
            edits.add(RolloutEdits.change(service, rollout, stored -> stored.setWatchedSince(Times.of(now))));
            return Optional.empty();
        }
        Instant end = Times.of(rollout.getWatchedSince()).plus(rules.watch());
        if (now.isBefore(end)) {
            return Optional.of(end);
        }
        edits.add(RolloutEdits.end(service, UpdateReport.completed(service, rules.rollback())));
        return Optional.empty();
    }
}
