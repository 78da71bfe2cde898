package io.osmia.orchestrator.internal.update;

import io.osmia.model.Restarts;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.slot.RolloutRecords;
import io.osmia.orchestrator.internal.slot.SlotFacts;
import io.osmia.orchestrator.internal.slot.SlotObservation;
import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.settings.ConditionRules;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.loop.Edit;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Rollout;
import io.osmia.wire.osmia.SlotProgress;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.util.Optional;
import java.util.function.Consumer;

/** The writes of a {@link Rollout}. Each is skipped if another update has begun meanwhile. */
final class RolloutEdits {

    private RolloutEdits() {}

    /** Begins the rollout, with the status UPDATING if the service has none. */
    static Edit begin(Service service, long id) {
        return ofSpec(service, tx -> {
            UpdateReport.begun(service).apply(tx);
            if (tx.get(Table.SERVICES, service.getId()) instanceof Service stored) {
                RolloutRecords.ROLLOUTS.put(tx, service.getId(), RolloutRecords.begun(stored, id));
            }
        });
    }

    static Edit end(Service service, Edit verdict) {
        return ofSpec(service, tx -> {
            verdict.apply(tx);
            RolloutRecords.ROLLOUTS.remove(tx, service.getId());
        });
    }

    private static Edit ofSpec(Service service, Consumer<Tx> change) {
        return Edit.of("rollout of service", service.getId(), tx -> {
            if (tx.get(Table.SERVICES, service.getId()) instanceof Service stored
                    && stored.getSpec().equals(service.getSpec())
                    && stored.getUpdateStatus().getState() == service.getUpdateStatus().getState()) {
                change.accept(tx);
            }
        });
    }

    static Edit remove(String serviceId) {
        return Edit.of("removal of the rollout of service", serviceId,
                tx -> RolloutRecords.ROLLOUTS.remove(tx, serviceId));
    }

    static Edit change(Service service, Rollout rollout, Consumer<Rollout.Builder> change) {
        return Edit.of("rollout of service", service.getId(),
                tx -> change(tx, service.getId(), rollout.getId(), change));
    }

    /** A failure is counted in the transaction that notes it, so that it counts once. */
    static Edit observe(SlotObservation seen) {
        Task task = seen.task();
        return Edit.of("progress of task", task.getId(), tx -> {
            Origins.write(tx, task.getId(), Origins.of(task).toBuilder().setProgress(seen.progress()).build());
            if (seen.isFailure()) {
                change(tx, task.getServiceId(), seen.progress().getRolloutId(),
                        stored -> stored.setFailures(stored.getFailures() + 1).setLastFailedTaskId(task.getId()));
            }
        });
    }

    private static void change(Tx tx, String serviceId, long id, Consumer<Rollout.Builder> change) {
        Rollout.Builder stored = RolloutRecords.ROLLOUTS.get(tx, serviceId).toBuilder();
        if (stored.getId() == id) {
            change.accept(stored);
            RolloutRecords.ROLLOUTS.put(tx, serviceId, stored.build());
        }
    }

    /**
     * Gives a new rollout a slot that has its version already: after a pause, or in an update that SwarmKit or release 1.3.0 began
     * (rule 3.6.3). The update then waits for the slot's task, or monitors it.
     */
    static Optional<Edit> adopt(SlotFacts facts, long id) {
        Service service = facts.set().service;
        if (facts.wanted().size() != 1 || facts.isOutdated(facts.wanted().getFirst())) {
            return Optional.empty();
        }
        Task task = facts.wanted().getFirst();
        UpdateStatus status = service.getUpdateStatus();
        TaskOrigin.Builder origin = facts.origin(task);
        SlotProgress.Builder progress = SlotProgress.newBuilder().setRolloutId(id);
        boolean isNew;
        if (ConditionRules.reported(task).isUp()) {
            progress.setSince(Times.of(TaskFacts.reported(task)));
            isNew = Rollouts.isUnderWay(service) && TaskStates.created(task).isAfter(Times.of(status.getStartedAt()));
        } else { // the restarts of a new version push the outdated task out of the slot's history
            isNew = facts.tasks().stream().anyMatch(facts::isOutdated)
                    || (status.getState() == UpdateState.UPDATING && Restarts.of(task) > 0);
        }
        return isNew
                ? Optional.of(Edit.of("progress of task", task.getId(),
                        tx -> Origins.write(tx, task.getId(), origin.setProgress(progress).build())))
                : Optional.empty();
    }
}
