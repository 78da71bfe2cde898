package io.osmia.orchestrator.internal.slot;

import com.google.common.base.Suppliers;
import io.osmia.availability.TaskConditions;
import io.osmia.model.StopCause;
import io.osmia.orchestrator.Revision;
import io.osmia.orchestrator.ServiceStops;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.start.LostNodes;
import io.osmia.orchestrator.internal.task.Jobs;
import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.orchestrator.internal.task.PlacementCheck;
import io.osmia.orchestrator.internal.task.SlotCheck;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.task.TaskSet;
import io.osmia.settings.AutomaticOrder;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Rollout;
import io.osmia.wire.osmia.SlotProgress;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What holds for all slots of one {@link TaskSet}, in one state of the store. It computes each answer once, when a slot needs it. */
public final class SetPolicy {

    /** What the orchestrator knows apart from the store. */
    public record Parts(SlotCheck check, PlacementCheck placement, LostNodes lost) {}

    public final View view;
    public final Service service;
    public final Instant now;
    final Parts parts;
    final boolean staged;
    final Optional<Rollout> rollout;

    private final Supplier<Boolean> startsFirst;
    private final Supplier<Collection<List<Task>>> wantedBySlot;
    private final Supplier<Boolean> gathers;
    private final Supplier<Boolean> waitsAsGang;
    private final Supplier<Long> moving;
    private final Supplier<List<String>> evicted;
    /** The moves that the plans for this state have begun. */
    private long begunMoves;

    private SetPolicy(TaskSet set, boolean staged, Parts parts, Instant now) {
        this.view = set.view();
        this.service = set.service();
        this.parts = parts;
        this.now = now;
        this.staged = staged;
        this.rollout = staged ? Optional.empty() : RolloutRecords.of(view, service);
        this.startsFirst = Suppliers.memoize(() -> UpdateRules.of(service).startsFirst(view, service));
        this.wantedBySlot = Suppliers.memoize(() -> SlotTasks.of(view, service).values().stream()
                .map(slot -> slot.stream().filter(TaskStates::runnable).toList()).toList());
        this.gathers = Suppliers.memoize(() -> slotsAtOnce() == 0 && wanted().anyMatch(this::isBeingPrepared));
        this.waitsAsGang = Suppliers.memoize(() -> parts.placement().placesTogether(view, service)
                && wanted().allMatch(task -> task.getNodeId().isEmpty()));
        this.moving = Suppliers.memoize(() -> wantedBySlot.get().stream()
                .filter(slot -> slot.size() > 1
                        && slot.stream().anyMatch(task -> isDrained(task) && TaskConditions.of(view, task).isWorking()))
                .count());
        this.evicted = Suppliers.memoize(() -> DataScheduling.evicted(view));
    }

    /** The policy of the live set, and then that of the second set if there is one. */
    public static List<SetPolicy> all(View view, Service service, Parts parts, Instant now) {
        boolean staged = RecordKind.STAGED_UPDATE.get(view, service.getId()).getPhase() != StagedUpdate.Phase.NONE;
        return TaskSet.all(view, service).stream().map(set -> new SetPolicy(set, staged, parts, now)).toList();
    }

    public SlotFacts slot(SlotKey key) {
        return new SlotFacts(this, key, SlotTasks.tasks(view, key));
    }

    public Optional<Rollout> rollout() {
        return rollout;
    }

    /** Whether outdated tasks lead to a rolling update. */
    public boolean mayRoll() {
        return !staged && !Jobs.is(service) && !Revision.isPaused(service);
    }

    public boolean startsFirst() {
        return startsFirst.get();
    }

    /** Whether the set starts first only by default, so that a candidate without a node may take the room of the old task. */
    boolean startsFirstIfRoom() {
        return !staged && AutomaticOrder.startsFirst(service.getSpec()) && startsFirst();
    }

    public StopCause causeOfUpdate() {
        return staged ? StopCause.UPDATE : new ServiceStops(view, service.getId()).causeOfUpdate();
    }

    /** Whether the rollout has counted a failure, and has yet to say if it goes on. */
    boolean awaitsVerdict() {
        return rollout.filter(present -> present.getFailures() > present.getAcceptedFailures()).isPresent();
    }

    /** Changes when a user submits the service, and with each update or rollback. */
    String version() {
        return service.getSpecVersion().getIndex() + "@" + Times.of(service.getUpdateStatus().getStartedAt());
    }

    boolean isEvicted(Task task) {
        return StopCause.PREEMPTION.explains(task) || evicted.get().contains(task.getId())
                || DataScheduling.hasStaleClaim(view, task);
    }

    boolean isDrained(Task task) {
        return view.get(Table.NODES, task.getNodeId()) instanceof Node node && TaskStates.drained(node);
    }

    /** Whether all slots are updated at once, and one still prepares its candidate. They then wait, to stop together. */
    boolean gathers() {
        return gathers.get();
    }

    /** Whether no task has a node, and the strategy places them only together. A single new task would wait for ever (rule 4.4.16). */
    public boolean waitsAsGang() {
        return waitsAsGang.get();
    }

    /** Whether a successor gets its node while the old task runs. It needs the time for its image, and a gang must not lose the room. */
    boolean preparesFirst(TaskSpec spec) {
        return SlotFacts.needsImage(spec)
                || (service.getSpec().hasReplicated() && parts.placement().placesTogether(view, service));
    }

    private boolean isBeingPrepared(Task task) {
        return TaskStates.isBesidePredecessor(view, task) && TaskStates.observed(task) < TaskState.READY_VALUE
                && task.getStatus().getErr().isEmpty() && isInProgress(task);
    }

    /** Whether the update waits for a new task, and no task but this one is up. */
    boolean isLastDuringUpdate(Task task) {
        return rollout.isPresent()
                && wanted().noneMatch(
                        other -> !other.getId().equals(task.getId()) && TaskConditions.of(view, other).isUp())
                && wanted().anyMatch(other -> other.getSlot() != task.getSlot() && isInProgress(other)
                        && other.getStatus().getErr().isEmpty());
    }

    private boolean isInProgress(Task task) {
        return progress(task).filter(progress -> !progress.hasSince()).isPresent();
    }

    /** Empty unless the present rollout has admitted the task's slot. */
    public Optional<SlotProgress> progress(Task task) {
        return rollout.flatMap(present -> Optional.of(Origins.of(task).getProgress())
                .filter(progress -> progress.getRolloutId() == present.getId()));
    }

    /** Whether the parallelism lets a drain start another task beside its old one (rule 3.14.2). */
    boolean mayBeginMove() {
        return slotsAtOnce() == 0 || Long.compareUnsigned(moving.get() + begunMoves, slotsAtOnce()) < 0;
    }

    void moveBegun() {
        begunMoves++;
    }

    private long slotsAtOnce() {
        return UpdateRules.of(service).slotsAtOnce(view, service);
    }

    private Stream<Task> wanted() {
        return wantedBySlot.get().stream().flatMap(List::stream);
    }
}
